package dev.casty.cluster.routing;

import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import java.util.function.Supplier;

/** A control operation, such as stop or watch, that is routed to a clustered actor in order with its messages. */
interface ActorCommand {
    /** Executes the command on an actor of this node. */
    void executeLocally(HostedActor cell);

    /** Sends the command to the actor's node. Returns false if that node has been declared dead. */
    boolean sendRemote(PeerLink link, ActorAddress address);

    /** Completes the command when the actor can't be found. A stop or an unwatch then has nothing left to do. */
    default void onNotFound(Supplier<? extends AskException> error) {}

    /** Stops the actor. */
    record Stop() implements ActorCommand {
        @Override
        public void executeLocally(HostedActor cell) {
            cell.requestStop();
        }

        @Override
        public boolean sendRemote(PeerLink link, ActorAddress address) {
            return link.send(out -> address.write(out.writeByte(ItemKind.STOP)));
        }
    }

    /** Activates the actor, once its shard has an owner. On another node, a watch that ends at once has that effect. */
    record Activate(NamedTarget target, boolean isStored) implements ActorCommand, Watcher {
        @Override
        public void executeLocally(HostedActor cell) {
            target.context.reactivations().onSuccess(); // the lookup has activated it
        }

        @Override
        public boolean sendRemote(PeerLink link, ActorAddress address) {
            var watches = target.context.watches();
            boolean isSent = watches.tryWatch(ItemKind.WATCH, link, address, target, this);
            watches.unwatch(link, address, target, this);
            if (isSent) {
                target.context.reactivations().onSuccess();
            }
            return isSent;
        }

        @Override
        public void onNotFound(Supplier<? extends AskException> error) {
            var failure = error.get();
            if (failure instanceof OwnerUnavailableException || failure instanceof QuorumUnavailableException) {
                target.reactivateLater(isStored);
                return;
            } else if (failure instanceof ActorStoppedException
                    && !target.context.links().isClosed()) {
                return; // it has deleted its state since
            }
            target.context
                    .local()
                    .warn(
                            Activate.class,
                            target.path() + " was not reactivated after its move, so it has no timers or watches until"
                                    + " its next message: " + failure.getMessage());
        }

        @Override
        public void watchedStopped(Watchable watched) {
            // The watch has served its purpose.
        }
    }

    /** Starts watching the actor. */
    record AddWatcher(RemoteWatches watches, NamedTarget target, Watcher watcher) implements ActorCommand {
        @Override
        public void executeLocally(HostedActor cell) {
            cell.addWatcher(new TargetWatcher(target, watcher));
        }

        @Override
        public boolean sendRemote(PeerLink link, ActorAddress address) {
            watches.watch(link, address, target, watcher);
            return true;
        }

        @Override
        public void onNotFound(Supplier<? extends AskException> error) {
            watcher.watchedStopped(target);
        }
    }

    /** Stops watching the actor. */
    record Unwatch(RemoteWatches watches, NamedTarget target, Watcher watcher) implements ActorCommand {
        @Override
        public void executeLocally(HostedActor cell) {
            cell.removeWatcher(new TargetWatcher(target, watcher));
        }

        @Override
        public boolean sendRemote(PeerLink link, ActorAddress address) {
            watches.unwatch(link, address, target, watcher);
            return true;
        }
    }

    /** Reports a cell's termination as that of the named target, which is what the watcher knows. */
    record TargetWatcher(NamedTarget target, Watcher watcher) implements Watcher {
        @Override
        public void watchedStopped(Watchable cell) {
            watcher.watchedStopped(target);
        }
    }
}
