package dev.casty.runtime.cell;

import dev.casty.runtime.actor.ask.OwedReplies;
import dev.casty.runtime.actor.ask.TransientReceiver;
import dev.casty.runtime.actor.behavior.Stash;
import dev.casty.runtime.actor.durability.Durability;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.actor.mailbox.BoundedQueue;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.timer.ReceiveTimeout;
import dev.casty.runtime.actor.timer.Timers;
import dev.casty.runtime.cell.spawn.Reactivation;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a {@link Cell} that most actors never use, mainly references to its optional collaborators. They are
 * allocated on first use, which keeps an idle actor small. Only volatile fields are safe to read on another thread.
 */
final class ColdFields {
    // The fields that are read for every message come first, so that they share a cache line.

    /** The number of outstanding {@code pipeToSelf} calls. Those for asks count only if the cell {@link NamedCell#isReplaceable}. */
    int continuations;
    /** Whether the current element was placed in the queue's head without having been enqueued. */
    boolean borrowsHead;
    /** Whether the current element came from the stash. */
    boolean wasStashed;
    /** The current element, if it is not in the queue's head. */
    @Nullable
    Object element;

    @Nullable
    Stash stash;
    /** Null unless the actor has a journal. Unchanged until it stops or is passivated. */
    @Nullable
    Durability durability;

    /** How often this activation has restarted because another process had changed its state. */
    int outdatedInstances;

    @Nullable
    Passivation passivation;

    @Nullable
    ReceiveTimeout receiveTimeout;

    /** Null unless the activation counts toward the memory budget. */
    @Nullable
    Residency residency;

    /** The actor's wait for other actors, whether it blocks the running handler or suspends the actor. */
    volatile @Nullable WaitEdge wait;
    /** The mailbox, if it is bounded. Set only during construction. */
    @Nullable
    BoundedQueue bounded;

    volatile @Nullable Children children;
    volatile @Nullable Supervisor supervisor;

    @Nullable
    DeathWatch deathWatch;

    @Nullable
    StashedAsks stashedAsks;

    @Nullable
    Timers timers;
    /** Unless the cell {@link NamedCell#isReplaceable}, only asks from other nodes are tracked. */
    volatile @Nullable OwedReplies owedReplies;

    /** Created when a non-durable actor receives its first delivery. */
    @Nullable
    TransientReceiver transientReceiver;
    /** Set before the cell is published, if the runtime has created it from stored data. A keyed actor drops it once it has started. */
    @Nullable
    Reactivation reactivation;

    /** The cell that has taken over this actor's name, and starts when this cell has stopped. */
    @Nullable
    Cell successor;
    /** The destination of messages that arrive after the actor has stopped. Set before it stops. */
    volatile @Nullable ForwardingAddress forwarding;
    /** Whether the stop is a passivation, so that the actor lives on at the forwarding address. */
    volatile boolean passivated;

    /** Whether the stop is a move, so that the next message activates the actor at the forwarding address. */
    boolean hasMoved;

    volatile boolean leavesTombstone;

    /** The mark for the messages of a child's start hook, if the handler that spawned it may be repeated. */
    @Nullable
    OriginMark startMark;

    /** Whether the passivation in progress is the stop of a keyed actor. */
    boolean isKeyedStop;

    /** Whether the handler that spawned this child was rolled back before the child was launched. */
    boolean isDiscarded;

    /** Whether a keyed actor has stopped with a rejected write, so that its next activation must back off. */
    boolean isStartDelayed;

    Timers ensureTimers() {
        if (timers == null) {
            timers = new Timers();
        }
        return timers;
    }

    /** Returns a copy with only the fields that survive passivation. */
    ColdFields retainedWhilePassivated() {
        var retained = new ColdFields();
        retained.bounded = bounded;
        retained.stash = stash != null && stash.hasUnstashed() ? stash : null;
        retained.passivation = passivation;
        retained.reactivation = reactivation;
        retained.isStartDelayed =
                isKeyedStop && durability != null && durability.lifecycle().hasFailedWrite();
        return retained;
    }
}
