package dev.casty.tests.guarantees.program;

/** An operation on the bank, whose history must be strictly serializable. */
public enum Errand {
    /** A transaction that moves money between two accounts. It may also read a third, and declare a fourth. */
    TRANSFER,
    TRANSFER_ONCE,
    /** Sends an earlier {@link #TRANSFER_ONCE} again. */
    REPEAT,
    /** A transaction that reads everything. */
    AUDIT,
    /** An ask outside of any transaction. */
    READ,
    /** Like {@link #READ}, with a change. */
    BOOK,
    /** A transaction with a delivery as its effect. */
    PASS,
    /** A saga whose step is a transaction. */
    PAYMENT,
    /** A {@link #PAYMENT} that is always undone. */
    TRIAL,
    ERASE,
    /** A transaction that gives an account a unique name, and deletes the actor of its previous name. */
    RENAME
}
