package dev.casty.runtime.actor.host;

import dev.casty.ActorSpec;
import dev.casty.spi.ActorType;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * One incarnation of a local actor, with the operations that the cluster ({@link SystemHost}) needs to control it. All
 * methods are thread-safe, and don't block unless noted.
 */
public interface HostedActor extends Target, ActorEndpoint, Watchable {
    /** Returns the actor's path, such as {@code /cart}. */
    @Override
    String path();

    /** Whether the path is the same in every run, because it contains no generated name. */
    @Override
    boolean hasLastingPath();

    /** Returns the generated descriptor of the actor's class. */
    ActorType<?, ?> actorType();

    @Override
    default Class<?> actorClass() {
        return actorType().actorClass();
    }

    /** Whether the actor is stopping or has stopped, so that its name is free for a successor. */
    boolean isTerminating();

    /** Whether the actor's storage has been erased since it was activated. Thread-safe. */
    boolean wasErased();

    /** Whether the actor has stopped permanently. */
    boolean isStopped();

    /** Whether the calling thread is running this actor. */
    boolean isOnOwnThread();

    /** Whether the actor is not running, and has handled or forwarded everything in its mailbox. */
    boolean isIdle();

    /** Whether the actor was passivated. A message to its {@link ForwardingAddress} reactivates it. */
    boolean hasPassivated();

    /** Returns whether a stopped actor was retired, so that it may live on elsewhere. */
    boolean hasMoved();

    /** Whether the stopped actor may have left a state from which a successor would recover. */
    boolean leavesState();

    /** Whether the stopped actor has left a tombstone, which duplicates of deliveries must still be able to reach. */
    boolean leavesTombstone();

    /**
     * A non-blocking {@link #deliver}. If the sender would have to wait for capacity, this method delivers nothing and
     * returns false. {@code onCapacity} is then called once, on any thread, if there may be capacity or the actor has
     * stopped.
     *
     * @throws dev.casty.MailboxFullException if the mailbox is full and its policy is to fail
     */
    boolean deliverOrWait(Object element, Runnable onCapacity);

    /** Enqueues a barrier after all messages sent so far, regardless of the mailbox's capacity. */
    void enqueueBarrier(Barrier barrier);

    /** Asks the actor to merge another version of its state with its own, between two messages. */
    void reconcile(StateMergeRequest versions);

    /** Asks the descendant at this relative path, or this actor if the list is empty, to check for due reminders. */
    void checkReminders(List<String> names);

    void requestStop();

    /**
     * Prepares a durable actor for a move from a node that is leaving. The asks that it has stashed count as unfinished
     * work for a while, and fail with {@code refusal} if they are still stashed when it is retired.
     */
    void beforeNodeLeaves(long graceNanos, AskFailure refusal);

    /** Like {@link #requestStop}, for an actor whose name now belongs to another instance. */
    void stopSuperseded();

    /** Whether the actor has deferred its reply to an ask from another node, which that node can't know. */
    boolean owesRemoteReply();

    /**
     * Offers the spec of an application's spawn. Returns false if the actor was {@linkplain HostedSystem#reactivate
     * reactivated} and is dormant or has another spec; it must then be retired, and a new one spawned.
     */
    boolean adopt(ActorSpec<?> spec);

    /**
     * Determines whether the actor or a descendant has work in progress that would be lost if it stopped now.
     * {@code callback} is called once, on any thread, after the running handlers have returned.
     */
    void findUnfinishedWork(Consumer<Boolean> callback);

    /**
     * Makes {@link #isTerminating} true, so that senders that address the actor by name stop sending to it. It still handles
     * its queued messages, and those from its children and other holders of a direct ref. {@link #retire} must follow.
     */
    void beginRetirement();

    /** Stops the actor, and forwards its unhandled and future messages. Commits its changes first, if possible. */
    void retire(ForwardingAddress successor);

    /**
     * Passivates the actor after this much idle time, unless something keeps it active. Later messages go to
     * {@code successor}, which reactivates it. For durable actors only; call it before the first message.
     */
    void passivateAfter(Duration idle, ForwardingAddress successor);
}
