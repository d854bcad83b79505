package dev.casty.runtime.host;

import dev.casty.ActorSpec;
import dev.casty.spi.ActorType;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** One incarnation of an actor of this machine, as the {@link Host} sees it. Any thread; none waits but where it is said. */
public interface HostedActor extends Target, Participant, Watchable {
    /** Such as {@code /cart}. */
    @Override
    String path();

    /** Whether its path is the same in every run: the runtime has chosen no name on it. */
    @Override
    boolean hasLastingPath();

    /** What the processor knows of the actor's class. */
    ActorType<?, ?> actorType();

    @Override
    default Class<?> actorClass() {
        return actorType().actorClass();
    }

    /** Whether it stops or has stopped, so that another may have its name. */
    boolean endsSoon();

    /** Whether it has stopped for good. */
    boolean isStopped();

    /** Whether it has left memory, and goes on when something is sent to its {@link ForwardingAddress}. */
    boolean hasPassivated();

    /** Whether there is, or may be, a state of which an actor of this path goes on. Once it has stopped. */
    boolean leavesState();

    /** Whether it has left a tombstone, which duplicates of deliveries must still be able to reach. Once it has stopped. */
    boolean leavesTombstone();

    /**
     * As {@link #deliver}, by a thread that must not wait. False where a sender would wait for room: then nothing was delivered, and
     * {@code whenRoom} is called once, by any thread, as soon as there may be some, or the actor has stopped.
     *
     * @throws dev.casty.MailboxFullException if there is no room, and the sender is to know
     */
    boolean deliverOrWait(Object element, Runnable whenRoom);

    /** Puts a barrier behind what has been sent to the actor, whatever the mailbox's bound. */
    void deliverBehind(Barrier barrier);

    /** Lets the actor bring another version of its state together with its own, in its turn. */
    void reconcile(Reconciliation versions);

    /** Lets the one who is found by these names, below this actor, look whether a reminder is due; this one, if there are none. */
    void remind(List<String> names);

    /** Stops it. */
    void requestStop();

    /**
     * Offers the spec of an application's spawn. Returns false if the actor was {@linkplain HostedSystem#reactivate
     * reactivated} and is dormant or has another spec; it must then be retired, and a new one spawned.
     */
    boolean adopt(ActorSpec<?> spec);

    /**
     * Finds out whether the actor, or one below it, has begun something that nobody else could end if it stopped now. {@code told} is called once, by any thread,
     * and not before the handlers that run have ended.
     */
    void findUnfinishedWork(Consumer<Boolean> told);

    /**
     * It {@link #endsSoon}, so whoever knows it by its name sends it nothing more. It goes on with what it has, and with what comes from its children and from
     * others that know it itself. To be {@link #retire retired} later.
     */
    void turnAway();

    /**
     * Stops it, and leaves what it has not handled, now or later, to somebody else. What it has changed is safe before that, if it can
     * be.
     */
    void retire(ForwardingAddress successor);

    /**
     * Lets it leave memory when no message has come for so long, and nothing keeps it: it stops then, and what still comes is left to
     * somebody who makes it anew. For durable actors, before their first message.
     */
    void passivateAfter(Duration idle, ForwardingAddress successor);
}
