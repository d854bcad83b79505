package dev.casty.runtime.cell;

import dev.casty.runtime.effects.Receivers;
import dev.casty.runtime.host.Participant;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.ActorType;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Locates and reactivates the receivers of reliable deliveries in this process. The cluster finds remote ones. */
record LocalReceivers(Environment environment) implements Receivers {
    @Override
    public byte @Nullable [] recipeOf(Participant receiver) {
        var actor = receiver instanceof PathTarget stored ? stored.cell() : receiver;
        return actor instanceof Cell cell ? StoredSpecs.forSenders(cell) : null;
    }

    @Override
    public ActorPlan planOf(Participant receiver, ActorType<?, ?> type) {
        return receiver instanceof Cell cell ? cell.plan() : type.plan();
    }

    @Override
    public boolean hasStopped(Participant receiver) {
        return receiver instanceof Cell cell && cell.endsSoon();
    }

    @Override
    public void locate(
            Participant receiver, ActorType<?, ?> type, byte @Nullable [] recipe, Consumer<Participant> found) {
        var named = receiver instanceof Cell cell && cell.hasLastingPath()
                ? new PathTarget(environment, cell.path(), type)
                : receiver;
        if (named instanceof PathTarget path && path.hasLastingPath()) {
            environment.reactivate(path.names(), type, recipe, () -> found.accept(path));
        } else {
            found.accept(receiver);
        }
    }

    /** A child's stored spec describes its top-level ancestor, which has to be in memory in any case. */
    @Override
    public void locateForBookkeeping(
            Participant receiver, ActorType<?, ?> type, byte @Nullable [] recipe, Consumer<Participant> found) {
        locate(receiver, type, receiver.path().lastIndexOf('/') > 0 ? recipe : null, found);
    }

    @Override
    public Object observe(Participant receiver, Object message) {
        return Asking.observe(environment, receiver, message);
    }
}
