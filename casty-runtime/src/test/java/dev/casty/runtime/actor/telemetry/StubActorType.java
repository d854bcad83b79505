package dev.casty.runtime.actor.telemetry;

import dev.casty.ActorRef;
import dev.casty.spi.ActorCell;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedCode;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.Handlers;
import dev.casty.spi.MessageSet;
import dev.casty.spi.Target;

/** A stub actor type that provides only its class. */
final class StubActorType<A> extends ActorType<A, ActorRef> {
    private final Class<A> actor;

    StubActorType(Class<A> actor) {
        super(GeneratedCode.VERSION);
        this.actor = actor;
    }

    @Override
    public Class<A> actorClass() {
        return actor;
    }

    @Override
    public String name() {
        return actor.getSimpleName();
    }

    @Override
    public MessageSet messages() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Handlers<A> handlers() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ActorRef ref(Target target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public GeneratedContext<ActorRef> context(ActorCell cell) {
        throw new UnsupportedOperationException();
    }
}
