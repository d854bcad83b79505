package casty.samples.thumbnails;

/** Refuses an upload that is not a readable image. A retry would fail in the same way. */
final class InvalidImageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidImageException(String message) {
        super(message);
    }
}
