package dev.casty.cluster.routing;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.messaging.Addressing;
import dev.casty.cluster.messaging.MessageTable;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The local proxy for one incarnation of a non-clustered actor on another node, addressed by its export number there.
 */
public record RemoteTarget(
        TargetContext context,
        PeerLink link,
        ActorAddress.Exported address,
        String path,
        MessageTable table,
        boolean isDurable)
        implements Target, ActorEndpoint, Watchable {

    /** Stops the actor. Thread-safe. */
    public void stop() {
        link.send(out -> address.write(out.writeByte(ItemKind.STOP)));
    }

    @Override
    public void tell(Object message) {
        context.local().tell(this, message);
    }

    @Override
    public @Nullable Object ask(Object message, @Nullable Duration timeout) {
        return context.local().ask(this, message, timeout);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
        return context.local().askAsync(this, message, timeout);
    }

    @Override
    public void deliver(Object element) {
        if (!link.backpressure().await(address, this, element)) {
            return;
        }
        link.recentPaths().remember(address, path);
        if (element instanceof PendingAsk ask) {
            if (!context.outbound().ask(link, Addressing.LOCATED, address, table, ask)) {
                var text = path + " did not receive " + Descriptions.name(ask.message()) + ": " + deadNodeReason();
                ask.fail(() -> new NodeUnreachableException(text));
            }
        } else if (!context.outbound().tell(link, Addressing.LOCATED, address, table, element)) {
            deadLetter(element, deadNodeReason());
        }
    }

    private String deadNodeReason() {
        return link + " has been declared dead";
    }

    @Override
    public void deadLetter(Object message, String reason) {
        context.local().publish(new SystemEvent.DeadLetter(path, ObservedMessage.unwrap(message), reason));
    }

    @Override
    public boolean hasLastingPath() {
        int belowScope = ActorPaths.isClusterPath(path) ? path.indexOf('/') + 1 : 0;
        return path.indexOf("/$", belowScope) < 0;
    }

    @Override
    public String location() {
        return ActorPaths.isClusterPath(path) ? path : link.peer().address() + path;
    }

    @Override
    public ActorSystem system() {
        return context.system();
    }

    @Override
    public void addWatcher(Watcher watcher) {
        context.watches().watch(link, address, this, watcher);
    }

    @Override
    public void removeWatcher(Watcher watcher) {
        context.watches().unwatch(link, address, this, watcher);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RemoteTarget that
                && context == that.context
                && link == that.link
                && address.equals(that.address);
    }

    @Override
    public int hashCode() {
        return 31 * link.peer().hashCode() + address.hashCode();
    }

    @Override
    public String toString() {
        return path + " on " + link;
    }
}
