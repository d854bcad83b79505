package dev.casty.runtime.actor.host;

import dev.casty.runtime.actor.mailbox.Envelope;

/**
 * A mailbox marker that is reached once every message sent before it has been handled or discarded. If the actor moves,
 * the barrier is forwarded along with its messages.
 */
public class Barrier extends Envelope {
    private final Runnable reached;

    /** Creates a barrier. {@code reached} is called once, on any thread, and must be short. */
    public Barrier(Runnable reached) {
        this.reached = reached;
    }

    /** Signals that no earlier message is pending. */
    public void reach() {
        reached.run();
    }

    @Override
    public Object message() {
        return "a barrier";
    }

    @Override
    protected final boolean isMarker() {
        return true;
    }
}
