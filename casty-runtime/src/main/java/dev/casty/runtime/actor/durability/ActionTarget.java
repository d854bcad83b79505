package dev.casty.runtime.actor.durability;

/** The kinds of action that a rollback treats differently. */
public enum ActionTarget {
    /** A timer or a child, whose handle may be in a field that no rollback restores. */
    HANDLE,
    /** A timer for the class of the current message. A refusal leaves it, so that it doesn't end a periodic job. */
    OWN_TIMER,
    OTHER
}
