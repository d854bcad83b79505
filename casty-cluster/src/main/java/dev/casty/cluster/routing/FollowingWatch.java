package dev.casty.cluster.routing;

import dev.casty.AskException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.PeerLink;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A watch of a top-level sharded actor, which outlives its node. Whenever the actor moves or its node is declared dead,
 * the watch takes the actor's route again. Thread-safe.
 *
 * <p>A node that has handed an actor over follows it on behalf of the watchers on other nodes. They start to follow it
 * themselves when that node is gone, so no message is needed to announce a move.
 */
final class FollowingWatch implements ActorCommand, Watcher {
    private static final long RETRY_NANOS = 1_000_000_000;

    private final NamedTarget target;
    private final Watcher watcher;
    private volatile boolean hasEnded;
    /** Removes this watch from the actor's last known location. Set before {@link #hasEnded} is checked. */
    private volatile @Nullable Runnable detach;

    FollowingWatch(NamedTarget target, Watcher watcher) {
        this.target = target;
        this.watcher = watcher;
    }

    void cancel() {
        hasEnded = true;
        var last = detach;
        if (last != null) {
            last.run();
        }
    }

    @Override
    public void executeLocally(HostedActor cell) {
        detach = () -> cell.removeWatcher(this);
        cell.addWatcher(this);
        if (hasEnded) {
            cell.removeWatcher(this);
        }
    }

    @Override
    public boolean sendRemote(PeerLink link, ActorAddress address) {
        var watches = target.context.watches();
        Runnable undo = () -> watches.unwatch(link, address, target, this);
        detach = undo;
        boolean isSent = watches.tryWatch(link, address, target, this);
        if (hasEnded) {
            undo.run();
        }
        return isSent;
    }

    @Override
    public void onNotFound(Supplier<? extends AskException> error) {
        var cause = error.get();
        if (cause instanceof QuorumUnavailableException || cause instanceof OwnerUnavailableException) {
            target.context.loop().schedule(RETRY_NANOS, () -> watchedMoved(target));
        } else {
            watchedStopped(target);
        }
    }

    @Override
    public void watchedMoved(Watchable watched) {
        if (!hasEnded) {
            target.forward(this); // never blocks, and precedes the messages that the actor has left
        }
    }

    @Override
    public void watchedStopped(Watchable watched) {
        if (!hasEnded) {
            hasEnded = true;
            target.context.watches().ended(target, watcher, this);
            watcher.watchedStopped(target);
        }
    }
}
