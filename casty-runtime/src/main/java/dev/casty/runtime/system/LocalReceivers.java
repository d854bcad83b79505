package dev.casty.runtime.system;

import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.send.Sending;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.cell.PathTarget;
import dev.casty.runtime.cell.StoredSpecs;
import dev.casty.runtime.durable.effects.context.ReceiverLocator;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.ActorType;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Locates and reactivates the receivers of reliable deliveries in this process. The cluster finds remote ones. */
record LocalReceivers(Environment environment) implements ReceiverLocator {
    @Override
    public byte @Nullable [] storedSpecOf(ActorEndpoint receiver) {
        var actor = receiver instanceof PathTarget stored ? stored.cell() : receiver;
        return actor instanceof Cell cell ? StoredSpecs.forSenders(cell) : null;
    }

    @Override
    public ActorPlan planOf(ActorEndpoint receiver, ActorType<?, ?> type) {
        return receiver instanceof Cell cell ? cell.plan() : type.plan();
    }

    @Override
    public boolean hasStopped(ActorEndpoint receiver) {
        return receiver instanceof Cell cell && cell.isTerminating();
    }

    @Override
    public void locate(
            ActorEndpoint receiver, ActorType<?, ?> type, byte @Nullable [] storedSpec, Consumer<ActorEndpoint> found) {
        if (storedSpec != null && !receiver.path().startsWith("/")) {
            environment.host().spawnStored(receiver.path(), storedSpec);
        }
        var named = receiver instanceof Cell cell && cell.hasLastingPath()
                ? new PathTarget(environment, cell.path(), type)
                : receiver;
        if (named instanceof PathTarget path && path.hasLastingPath()) {
            environment.reactivate(path.names(), type, storedSpec, () -> found.accept(path));
        } else {
            found.accept(receiver);
        }
    }

    /** A child's stored spec describes its top-level ancestor, which has to be in memory in any case. */
    @Override
    public void locateForBookkeeping(
            ActorEndpoint receiver, ActorType<?, ?> type, byte @Nullable [] storedSpec, Consumer<ActorEndpoint> found) {
        locate(receiver, type, receiver.path().lastIndexOf('/') > 0 ? storedSpec : null, found);
    }

    @Override
    public Object observe(ActorEndpoint receiver, Object message) {
        return Sending.observe(environment, receiver, message);
    }
}
