package casty.samples.readme;

/** A wallet's refusal, which reaches the caller unwrapped. */
final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1;

    Declined(String message) {
        super(message);
    }
}
