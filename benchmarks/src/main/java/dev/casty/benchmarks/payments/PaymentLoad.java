package dev.casty.benchmarks.payments;

/** The kinds of payment, in the order in which they are measured. */
public enum PaymentLoad {
    /** A debit and a credit with a request id, but without a view or a history. */
    WALLET("Wallet"),
    /** A change of one account, with a request id, a view row and a logged event. */
    DEPOSIT("Deposit"),
    /** Like {@link #DEPOSIT}, for a payer and a payee. */
    TRANSFER("Transfer"),
    /** A {@link #TRANSFER} whose payee is always the same. */
    MERCHANT("To one merchant"),
    /** A {@link #TRANSFER} as one Casty transaction. */
    ATOMIC("Atomic"),
    /** {@link #ATOMIC} among {@value #FEW_ACCOUNTS} accounts. */
    CONTENDED("Atomic, ten accounts"),
    /** A transfer that either account could refuse. */
    SAGA("Saga"),
    /** A {@link #TRANSFER} with a large table of request ids, while ids expire and checkpoints run. */
    STORED_IDS("Transfer, with stored ids");

    public static final int FEW_ACCOUNTS = 10;

    private final String title;

    PaymentLoad(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Returns the load that warms up the code of this load. */
    PaymentLoad warmUpLoad() {
        return switch (this) {
            case MERCHANT, STORED_IDS -> TRANSFER;
            case WALLET, DEPOSIT, TRANSFER, ATOMIC, CONTENDED, SAGA -> this;
        };
    }

    /** Whether Casty stores confirmations and closes channels long after the payment. */
    boolean hasLateBookkeeping() {
        return isDelivered() || this == SAGA;
    }

    /** Whether Casty may reply before the payee has been credited. */
    boolean isDelivered() {
        return switch (this) {
            case WALLET, TRANSFER, MERCHANT, STORED_IDS -> true;
            case DEPOSIT, ATOMIC, CONTENDED, SAGA -> false;
        };
    }
}
