package dev.casty.tests.deployments;

/** A place other than the fields in which an actor's values are stored. Each has a message or event class of its own. */
enum Carrier {
    /** A delivery whose handler fails, and is retried. */
    DELIVERY,
    /** A delivery whose handler fails, and is not retried. */
    DEAD_LETTER,
    STASH,
    REMINDER,
    /** A row of the transactional outbox, or a pending delivery of its relay. */
    OUTBOX,
    OUTBOX_DEAD_LETTER,
    /** A logged event. */
    EVENT;

    boolean isOutbox() {
        return this == OUTBOX || this == OUTBOX_DEAD_LETTER;
    }

    boolean isGivenUp() {
        return this == DEAD_LETTER || this == OUTBOX_DEAD_LETTER;
    }

    boolean needsDatabase() {
        return isOutbox() || this == EVENT;
    }

    /** Returns the receiver's key. A failing delivery blocks its channel, so it has a receiver of its own. */
    String receiver() {
        return this == DELIVERY || this == DEAD_LETTER || this == OUTBOX ? name() : Source.KEY;
    }
}
