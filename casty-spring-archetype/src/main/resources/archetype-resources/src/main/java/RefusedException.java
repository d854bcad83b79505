package $package;

/** Declines a valid request, such as a withdrawal that exceeds the balance. */
final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    RefusedException(String reason) {
        super(reason);
    }
}
