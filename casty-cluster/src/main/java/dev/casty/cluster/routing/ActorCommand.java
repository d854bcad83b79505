package dev.casty.cluster.routing;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;

/** A control operation, such as stop or watch, that is routed to a clustered actor in order with its messages. */
sealed interface ActorCommand {
    /** Executes the command on an actor of this node. */
    void executeLocally(HostedActor cell);

    /** Sends the command to the actor's node. Returns false if that node has been declared dead. */
    boolean sendRemote(PeerLink link, ActorAddress address);

    /** Completes the command when the actor can't be found. */
    void onNotFound();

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

        @Override
        public void onNotFound() {
            // There is nothing to stop.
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
        public void onNotFound() {
            watcher.watchedStopped(target);
        }
    }

    /** Starts watching the actor for a remote watcher, which expects it to be on this node. */
    record WatchLocal(NamedTarget target, Watcher watcher) implements ActorCommand {
        @Override
        public void executeLocally(HostedActor cell) {
            cell.addWatcher(watcher);
        }

        @Override
        public boolean sendRemote(PeerLink link, ActorAddress address) {
            onNotFound();
            return true;
        }

        @Override
        public void onNotFound() {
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

        @Override
        public void onNotFound() {
            // There is no watch to remove.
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
