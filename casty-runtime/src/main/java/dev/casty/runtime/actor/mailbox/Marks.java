package dev.casty.runtime.actor.mailbox;

/** Bit flags that describe the message that an actor is currently handling. Most messages have none. */
public final class Marks {
    /** A hook is running, so the element at the queue's head is not the current message. */
    public static final int IN_HOOK = 1;

    public static final int ANSWERED = 1 << 1;
    public static final int STASHED = 1 << 2;
    /** The element is a delivery, a reply or a reminder of a durable actor. */
    public static final int EFFECT = 1 << 3;
    /** The actor stops when the handler returns. */
    public static final int STOPS = 1 << 4;
    /** The instance is replaced when the handler returns, because a rollback may have left derived state stale. */
    public static final int STALE = 1 << 5;

    private Marks() {}
}
