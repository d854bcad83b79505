package dev.casty.cluster.routing;

import dev.casty.ActorRef;
import dev.casty.spi.ActorCell;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedCode;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.Handlers;
import dev.casty.spi.MessageSet;
import dev.casty.spi.Target;

/** An actor type for lookups that never find an actor. */
final class NoActorType extends ActorType<NoActorType, ActorRef> {
    NoActorType() {
        super(GeneratedCode.VERSION);
    }

    @Override
    public String name() {
        return "NoActor";
    }

    @Override
    public Class<NoActorType> actorClass() {
        return NoActorType.class;
    }

    @Override
    public MessageSet messages() {
        return MessageSet.builder().build();
    }

    @Override
    public Handlers<NoActorType> handlers() {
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
