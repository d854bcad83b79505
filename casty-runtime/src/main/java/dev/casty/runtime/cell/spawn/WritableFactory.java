package dev.casty.runtime.cell.spawn;

import dev.casty.ActorSpec;
import dev.casty.Provisions;
import dev.casty.Requirement;
import dev.casty.spi.ActorFactory;
import dev.casty.spi.Arguments;
import java.util.List;

/**
 * A durable actor's factory together with its constructor arguments, which may have to be stored so that a reminder or
 * a delivery can reactivate the actor.
 */
public record WritableFactory<A>(ActorFactory<A> factory, Arguments arguments) implements ActorFactory<A> {
    /** Returns the factory that a cell retains from a spec. */
    public static ActorFactory<?> of(ActorSpec<?> spec) {
        return spec.durable() && spec.arguments() != Arguments.NONE
                ? new WritableFactory<>(spec.factory(), spec.arguments())
                : spec.factory();
    }

    /** Returns the retained arguments, or {@link Arguments#NONE}. */
    public static Arguments argumentsOf(ActorFactory<?> factory) {
        return factory instanceof WritableFactory<?> known ? known.arguments() : Arguments.NONE;
    }

    @Override
    public A create() throws Throwable {
        return factory.create();
    }

    @Override
    public A create(Provisions given) throws Throwable {
        return factory.create(given);
    }

    @Override
    public List<Requirement<?>> requirements() {
        return factory.requirements();
    }

    @Override
    public Provisions bindings(Provisions given) {
        return factory.bindings(given);
    }
}
