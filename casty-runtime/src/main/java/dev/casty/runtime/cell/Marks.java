package dev.casty.runtime.cell;

import dev.casty.runtime.durable.effects.context.EffectMessage;

/** Bit flags that describe the message that an actor is currently handling. Most messages have none. */
final class Marks {
    /** A hook is running, so the element at the queue's head is not the current message. */
    static final int IN_HOOK = 1;

    static final int ANSWERED = 1 << 1;
    static final int STASHED = 1 << 2;
    /** The element is an {@link EffectMessage}: a delivery, a reply or a reminder of a durable actor. */
    static final int EFFECT = 1 << 3;
    /** The actor stops when the handler returns. */
    static final int STOPS = 1 << 4;
    /** The instance is replaced when the handler returns, because a rollback may have left derived state stale. */
    static final int STALE = 1 << 5;

    private Marks() {}
}
