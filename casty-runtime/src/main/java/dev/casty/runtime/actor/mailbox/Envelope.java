package dev.casty.runtime.actor.mailbox;

/**
 * The base class of mailbox entries that carry more than a plain message, such as an ask or a cancellable timer. A
 * single class check thus separates them from plain messages, which are the common case.
 *
 * <p>An envelope is its own node in the first {@link LinkedQueue} that it enters, which saves an allocation and a cache
 * miss per ask. Later queues need a new node, because a queue retains its last handled node. Each enqueue of an
 * envelope must happen-before the next.
 */
public abstract class Envelope extends QueueNode {
    private boolean wasEnqueued;

    protected Envelope() {
        super(null);
    }

    /** Returns the content, as a dead letter would show it. */
    public abstract Object message();

    /**
     * Whether the message was canceled while it was stashed, in which case the caller must drop it. Called on the actor's
     * thread.
     */
    public boolean discardIfCanceled() {
        return false;
    }

    /** Whether it only marks a place in the mailbox, so that meters and reports don't count it as a message. */
    protected boolean isMarker() {
        return false;
    }

    /** Returns a node for this envelope that no queue has used. */
    final QueueNode toNode() {
        if (wasEnqueued) {
            return new QueueNode(this);
        }
        wasEnqueued = true;
        message = this;
        return this;
    }
}
