package dev.casty.tests.guarantees.program;

/** An operator's action on an effect or, for the last two, on an actor. */
public enum Remedy {
    RETRY,
    RESEND,
    DROP,
    FIRE,
    CANCEL,
    RESTART,
    PASSIVATE
}
