package dev.casty.tests.guarantees.program;

/** How the message of a step reaches its handler. */
public enum Way {
    ASK,
    ONCE,
    DELIVERY,
    CALL,
    REMINDER,
    TRANSACTION,
    ABORTED_TRANSACTION,
    /** The message is not sent, but its time passes. */
    NONE
}
