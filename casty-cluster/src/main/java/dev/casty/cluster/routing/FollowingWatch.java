package dev.casty.cluster.routing;

import dev.casty.AskException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A watch of a top-level sharded actor, which outlives its node. Whenever the actor moves or its node is declared dead,
 * the watch takes the actor's route again. If a keyed actor has stopped before the watch arrives, the new owner reports
 * that from its {@link TakeoverStops}. Thread-safe.
 *
 * <p>A node that has handed an actor over follows it on behalf of the watchers on other nodes, so they need not
 * learn of the move. When that node leaves, the watchers replace its relay without a gap:
 *
 * <ol>
 *   <li>The watcher's node sends a second watch to the new owner, followed by a barrier.
 *   <li>When the barrier is reached, it releases the relay with an unwatch, but still accepts the relay's notice.
 *   <li>The leaving node ends the relay after a barrier of its own, which returns behind the notice of an earlier stop.
 * </ol>
 */
final class FollowingWatch implements ActorCommand, Watcher {
    private static final long RETRY_NANOS = 1_000_000_000;

    private final NamedTarget target;
    private final Watcher watcher;
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    /** Removes this watch from the actor's last known location. Set before {@link #hasEnded} is checked. */
    private volatile @Nullable Runnable detach;
    /** The node that this watch was last sent to, or null if the actor was local. */
    private volatile @Nullable PeerLink remote;
    /** Whether the watch has left its route for a cell or another node. */
    private volatile boolean isPlaced;
    /** Whether the watch was in place at a previous owner, so that every stop since the takeover concerns it. */
    private volatile boolean hasMoved;
    /** The task that waits for the watch to be placed, and then for a barrier behind it. */
    private final AtomicReference<@Nullable Runnable> onPlaced = new AtomicReference<>();

    FollowingWatch(NamedTarget target, Watcher watcher) {
        this.target = target;
        this.watcher = watcher;
    }

    Watcher watcher() {
        return watcher;
    }

    void cancel() {
        hasEnded.set(true);
        var last = detach;
        if (last != null) {
            last.run();
        }
        var task = onPlaced.getAndSet(null);
        if (task != null) {
            task.run();
        }
    }

    /** Takes the actor's route again, and runs {@code release} once the watch is in place. Call it on the loop. */
    void replaceRelay(Runnable release) {
        isPlaced = false;
        flush(release);
        resume();
    }

    /** Runs a task once the watch is in place and any earlier stop has been reported. Call it on the loop. */
    void flush(Runnable onFlushed) {
        var link = remote;
        if (!isPlaced) {
            onPlaced.updateAndGet(earlier -> earlier == null
                    ? onFlushed
                    : () -> {
                        earlier.run();
                        onFlushed.run();
                    });
            if (hasEnded.get()) {
                cancel();
            }
        } else if (link == null || !target.send(link, new Barrier(onFlushed))) {
            onFlushed.run();
        }
    }

    /** Records that the watch comes from the actor's previous owner. */
    void markMoved() {
        hasMoved = target.isKeyed(); // Any other actor is not found once it has stopped.
    }

    @Override
    public void executeLocally(HostedActor cell) {
        if (hasMoved && target.context.watches().takeoverStops().mayHaveStopped(target.name())) {
            watchedStopped(target);
            return;
        }
        hasMoved = false;
        isPlaced = true;
        detach = () -> cell.removeWatcher(this);
        remote = null;
        cell.addWatcher(this);
        if (hasEnded.get()) {
            cell.removeWatcher(this);
        }
        var task = onPlaced.getAndSet(null);
        if (task != null) {
            cell.enqueueBarrier(new Barrier(task));
        }
    }

    @Override
    public boolean sendRemote(PeerLink link, ActorAddress address) {
        var watches = target.context.watches();
        Runnable undo = () -> watches.unwatch(link, address, target, this);
        detach = undo;
        remote = link;
        var task = onPlaced.get(); // Only non-null on the loop, because the route flushes there.
        boolean wasMoved = hasMoved;
        hasMoved = false; // Before sending, because the node may be declared dead right afterwards.
        isPlaced = true;
        boolean isSent =
                watches.tryWatch(wasMoved ? ItemKind.MOVED_WATCH : ItemKind.WATCH, link, address, target, this);
        if (!isSent) {
            hasMoved = wasMoved;
            isPlaced = false;
        }
        if (hasEnded.get()) {
            undo.run();
        }
        if (isSent && task != null && onPlaced.compareAndSet(task, null)) {
            flush(task);
        }
        return isSent;
    }

    @Override
    public void onNotFound(Supplier<? extends AskException> error) {
        var cause = error.get();
        if (cause instanceof QuorumUnavailableException || cause instanceof OwnerUnavailableException) {
            target.context.loop().schedule(RETRY_NANOS, this::resume);
        } else {
            watchedStopped(target);
        }
    }

    @Override
    public void watchedMoved(Watchable watched) {
        isPlaced = false;
        markMoved();
        resume();
    }

    private void resume() {
        if (!hasEnded.get()) {
            target.forward(this); // never blocks, and precedes the messages that the actor has left
        }
    }

    @Override
    public void watchedStopped(Watchable watched) {
        // Following at once would activate the tombstone again, ahead of the spawn.
        boolean follows = target.afterReplacementOf(watched, () -> watchedMoved(watched));
        if (!follows && hasEnded.compareAndSet(false, true)) {
            cancel(); // While a relay is being replaced, there are two watches.
            target.context.watches().ended(target, watcher, this);
            watcher.watchedStopped(target);
        }
    }
}
