package casty.samples.cart;

/** Thrown if a file or row is invalid. The message gives the location, the cause and how to fix it. */
final class UnreadableException extends Exception {
    private static final long serialVersionUID = 1;

    UnreadableException(String message) {
        super(message);
    }
}
