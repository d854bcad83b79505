package dev.casty.benchmarks.payments;

/** The kinds of payment, in the order in which they are measured. */
public enum PaymentLoad {
    /** A debit and a credit, without a request id, a view or a history. */
    PLAIN("Plain"),
    /** A change of one account, with a request id, a view row and a logged event. */
    DEPOSIT("Deposit"),
    /** Like {@link #DEPOSIT}, for a payer and a payee. */
    TRANSFER("Transfer"),
    /** A {@link #TRANSFER} whose payee is always the same. */
    MERCHANT("To one merchant"),
    /** A transfer that either account could refuse. It leaves many actors in memory, so no load follows in its JVM. */
    SAGA("Saga"),
    /** A {@link #TRANSFER} with a large table of request ids, while ids expire and checkpoints run. */
    STORED_IDS("Transfer, with stored ids");

    private final String title;

    PaymentLoad(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Whether Casty may reply before the payee has been credited. */
    boolean isDelivered() {
        return this != DEPOSIT && this != SAGA;
    }
}
