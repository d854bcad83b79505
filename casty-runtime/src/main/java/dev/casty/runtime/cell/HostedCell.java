package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.StateMergeRequest;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.actor.timer.Timers;
import dev.casty.runtime.actor.work.Work;
import dev.casty.runtime.cell.spawn.SpawnRules;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Implements the requests of the system, its host and other actors to a {@link Cell}. They are thread-safe, and most of them send a
 * {@link SystemMessage}. Like {@link CellContext}, it is an interface of the cell, so that it adds nothing to an actor's size.
 */
interface HostedCell extends HostedActor, Watcher {
    Cell cell();

    @Override
    default void beforeNodeLeaves(long graceNanos, AskFailure refusal) {
        // Seeing the cell idle makes its last batch visible, and saves a batch for most actors of a large shard.
        if (cell().plan().durable() && !(cell().isIdle() && cell().stashIfAny() == null)) {
            cell().runBetweenMessages(() -> {
                if (UnfinishedWork.has(cell(), Work.STASHED)) {
                    cell().cold().stashedAsks = new StashedAsks(
                            cell().ensureStash(), cell().environment().clock().nanoTime() + graceNanos, refusal);
                }
            });
        }
    }

    @Override
    default void stopSuperseded() {
        cell().runBetweenMessages(() -> UnfinishedWork.beforeStop(cell(), "has been superseded by another instance"));
        requestStop();
    }

    @Override
    default boolean hasMoved() {
        var fields = cell().coldIfAny();
        return fields != null && fields.hasMoved;
    }

    @Override
    default boolean wasErased() {
        return cell().isDurableAnd(DurableLifecycle::wasErased);
    }

    /** Returns this actor's ref, after checking that the spec is for the same actor class. */
    @SuppressWarnings("unchecked") // guaranteed by the check
    default <R extends ActorRef> R refFor(ActorSpec<R> spec) {
        SpawnRules.checkClass(cell(), spec);
        return (R) cell().ref();
    }

    @Override
    default boolean adopt(ActorSpec<?> spec) {
        return Dormancy.adopt(cell(), spec);
    }

    /** Handles a repeated spawn; see {@link Passivation#updateSpec}. */
    default void updateSpec(ActorSpec<?> spec) {
        Passivation.updateSpec(cell(), spec);
    }

    /** Records that another actor stores a ref to this one. */
    default void markReferenced() {
        Passivation.markReferenced(cell());
    }

    /** Stops this cell. Its messages and refs lead to the successor, if that has the same actor class. */
    default void replaceWith(Cell successor) {
        Dormancy.replace(cell(), successor);
    }

    /** Adds a placeholder for a descendant that is not running. {@code done} receives whether its parent exists. */
    default void addPlaceholder(List<String> names, ActorType<?, ?> type, Consumer<Boolean> done) {
        Dormancy.addPlaceholder(cell(), names, type, done);
    }

    default void visitChildren(Consumer<Cell> visitor) {
        Children.list(cell()).forEach(visitor);
    }

    @Override
    default void passivateAfter(Duration idle, ForwardingAddress forwarding) {
        long idleNanos = Timers.nanos(idle);
        cell().runBetweenMessages(
                        () -> Passivation.enable(cell(), idleNanos, forwarding).startTimer());
    }

    @Override
    default boolean owesRemoteReply() {
        var cold = cell().coldIfAny();
        var owed = cold == null ? null : cold.owedReplies;
        return owed != null && owed.hasRemoteCaller();
    }

    @Override
    default void findUnfinishedWork(Consumer<Boolean> result) {
        UnfinishedWork.findBeforeMove(cell(), result);
    }

    @Override
    default void reconcile(StateMergeRequest versions) {
        cell().enqueue(versions);
    }

    @Override
    default void enqueueBarrier(Barrier barrier) {
        cell().enqueue(barrier);
    }

    @Override
    default void checkReminders(List<String> names) {
        Children.wake(cell(), names);
    }

    @Override
    default void addWatcher(Watcher watcher) {
        cell().tellSystem(new SystemMessage.Watch(watcher));
    }

    @Override
    default void removeWatcher(Watcher watcher) {
        cell().tellSystem(new SystemMessage.Unwatch(watcher));
    }

    @Override
    default void watchedStopped(Watchable watched) {
        cell().tellSystem(new SystemMessage.WatchedStopped(watched));
    }
}
