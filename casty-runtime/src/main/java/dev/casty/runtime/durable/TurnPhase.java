package dev.casty.runtime.durable;

/**
 * Where an actor is in its {@link Turn}.
 *
 * <pre>
 * a message or a hook:   IDLE -> OPEN -> IDLE
 * a transaction:         IDLE -> HELD -> PREPARED -> OPEN -> IDLE
 * an aborted one:        IDLE -> HELD -> UNDONE -> IDLE
 * </pre>
 */
public enum TurnPhase {
    IDLE,
    /** A handler, a hook or bookkeeping is running, or a committed transaction is performing its actions. */
    OPEN,
    /** A transaction holds the actor, and all of its handlers count as one. */
    HELD,
    /** The transaction's entries are with its coordinator. */
    PREPARED,
    /** The transaction has been rolled back, but still holds the actor, for example to store its answers. */
    UNDONE;

    enum Event {
        BEGIN,
        HOLD,
        PREPARE,
        /** The effects now wait for the journal. */
        FINISH,
        /** The transaction lets go of the actor. */
        RELEASE,
        FAIL
    }

    /** Whether effects are being collected. */
    public boolean isOpen() {
        return this != IDLE && this != UNDONE;
    }

    public boolean isInTransaction() {
        return this != IDLE && this != OPEN;
    }

    /** @throws IllegalStateException if the event can't happen in this phase */
    TurnPhase after(Event event) {
        var next = switch (event) {
            case BEGIN -> this == IDLE ? OPEN : this == UNDONE ? HELD : null;
            case HOLD -> this == IDLE ? HELD : null;
            case PREPARE -> this == HELD ? PREPARED : null;
            case FINISH -> this == OPEN ? IDLE : isOpen() ? UNDONE : null;
            // A handler that has failed has ended the turn before the transaction.
            case RELEASE -> this == OPEN ? null : isOpen() ? OPEN : IDLE;
            case FAIL -> IDLE;
        };
        if (next == null) {
            throw new IllegalStateException(event + " can't happen in a turn that is " + this);
        }
        return next;
    }
}
