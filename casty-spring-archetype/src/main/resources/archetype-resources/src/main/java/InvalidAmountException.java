package $package;

/** Rejects an amount that is zero or negative. */
final class InvalidAmountException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    InvalidAmountException(int cents) {
        super("cents must be positive, but was " + cents);
    }
}
