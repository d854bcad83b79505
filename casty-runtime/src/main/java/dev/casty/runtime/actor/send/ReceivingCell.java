package dev.casty.runtime.actor.send;

import dev.casty.ActorSpec;
import dev.casty.Mailbox;
import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.ask.WaitingActor;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.mailbox.LinkedQueue;
import dev.casty.runtime.actor.telemetry.ListenerEpoch;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.telemetry.MessageInfo;
import org.jspecify.annotations.Nullable;

/**
 * The part of a local actor that senders and timers use. It declares the fields that a sender reads for every message,
 * which places them next to the queue's tail. Senders write the tail anyway, whereas sharing a cache line with the
 * actor's thread would cost more than the rest of the send.
 */
public abstract class ReceivingCell extends LinkedQueue implements WaitingActor {
    /** The {@link ListenerEpoch} value at which no listener wanted this actor's messages. Rarely written. */
    private short unobservedEpoch;

    private final boolean bounded;

    protected ReceivingCell(ActorSpec<?> spec) {
        bounded = spec.plan().mailbox() instanceof Mailbox.Bounded;
    }

    public abstract SenderSystem environment();

    /** Whether the actor has stopped permanently. */
    public abstract boolean isStopped();

    /** Adds an element to the mailbox, ignoring its bound. For messages that the runtime itself sends. */
    public abstract void enqueue(Object element);

    /** Like {@link #enqueue}, behind the earlier messages that have reached this node. */
    public abstract void enqueueReply(Envelope element);

    /** Forwards, fails or dead-letters an element that this actor will not handle. */
    public abstract void reject(Object element);

    /** Sends an ask from this actor's running handler, and blocks until the reply arrives. */
    public abstract @Nullable Object awaitReply(BlockingAsk ask);

    public final boolean isBounded() {
        return bounded;
    }

    /** Whether it is known that no listener wants this actor's messages at the given {@link ListenerEpoch} value. */
    public final boolean isUnobserved(int epoch) {
        return unobservedEpoch == epoch;
    }

    public final void markUnobserved(int epoch) {
        unobservedEpoch = (short) epoch;
    }

    /** Reports a message from the runtime or the actor itself to the listeners. Returns null if there are none. */
    public final @Nullable ObservedMessage observe(MessageInfo.Kind kind, Object message) {
        var watch = environment().listeners().messages();
        return watch == null ? null : watch.sent(kind, this, message);
    }
}
