package dev.casty.tests.calls;

// region refusal
class InsufficientFunds extends RuntimeException {
    private static final long serialVersionUID = 1;

    final long missing;

    InsufficientFunds(long missing) {
        super(missing + " cents are missing");
        this.missing = missing;
    }
}
// endregion refusal
