package dev.casty.tests.handover.bank;

/** The kinds of request. Each is idempotent. */
public enum Operation {
    /** Returns the number of the target's entries. */
    READ,
    /** Like {@link #READ}, but through a durable actor whose handler asks the target. */
    READ_IN_HANDLER,
    /** Returns the target's entries, separated by commas. */
    STATEMENT,
    /** Credits the target, and returns the number of its entries. */
    DEPOSIT,
    /** Debits the source, which delivers the amount to the target. */
    DELIVERY,
    /** Moves the amount atomically, unless the target refuses it. */
    TRANSACTION,
    /** Moves the amount in steps and waits for the result. If the target refuses it, the source gets a refund. */
    SAGA,
    /** Puts the amount into the source, a jar whose reminder pays it to the target. */
    TIP,
    /** Makes the source, a jar, pay out and delete its state. */
    EMPTY_JAR,
    /** Debits the source, which delivers the amount to an escrow that stashes it. */
    ESCROW,
    /** Makes the escrow of the same id pay its target. */
    RELEASE,
    /** Delivers as many mails as the amount. The reply to each credits the target with one cent. */
    DELIVER_MAILS,
    /** Like {@link #DELIVER_MAILS}, but with calls. */
    CALL_MAILS
}
