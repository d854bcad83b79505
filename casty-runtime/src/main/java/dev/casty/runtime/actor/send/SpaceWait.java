package dev.casty.runtime.actor.send;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.MessageWait;
import dev.casty.runtime.actor.mailbox.BoundedQueue;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.Descriptions;
import org.jspecify.annotations.Nullable;

/** The wait of an actor that is blocked until another actor's mailbox has space for a message. */
final class SpaceWait implements MessageWait {
    private final Thread thread = Thread.currentThread();
    private final ActorEndpoint sender;
    private final ReceivingCell receiver;
    private final BoundedQueue queue;
    private final Object element;
    private volatile boolean hasEnded;
    private volatile @Nullable String deadlock;

    /** Must be called on the sender's thread. */
    SpaceWait(ActorEndpoint sender, ReceivingCell receiver, BoundedQueue queue, Object element) {
        this.sender = sender;
        this.receiver = receiver;
        this.queue = queue;
        this.element = element;
    }

    /** Returns the description of the deadlock for which this wait was aborted, or null. */
    @Nullable
    String deadlock() {
        return deadlock;
    }

    /** Must be called before the sender tries again, because its own message may fill the mailbox. */
    void end() {
        hasEnded = true;
    }

    @Override
    public ActorEndpoint waiter() {
        return sender;
    }

    @Override
    public ActorEndpoint receiver() {
        return receiver;
    }

    @Override
    public boolean isPending() {
        return queue.count(queue.capacity()) == queue.capacity() && !hasEnded;
    }

    @Override
    public boolean isAsk() {
        return element instanceof Ask;
    }

    @Override
    public void abort(String description) {
        deadlock = description;
        end();
        receiver.environment().dispatcher().unpark(thread);
    }

    @Override
    public String describe(ActorEndpoint blocker) {
        var message = element instanceof Envelope envelope ? envelope.message() : element;
        return "waits for space in the mailbox of " + receiver.path() + " (" + Descriptions.name(message) + ")";
    }
}
