package dev.casty.testkit.alone;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Events;
import java.time.InstantSource;

/** The actor system behind the context of {@link Alone}, whose refs only record the messages sent to them. */
record RecordingSystem(EffectLog log, InstantSource clock) implements ActorSystem {
    @Override
    public String name() {
        return "alone";
    }

    @Override
    public <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
        return RecordingTarget.ref(spec.type(), log, "/" + name, () -> this);
    }

    @Override
    public <R extends ActorRef> R actor(ActorSpec<R> spec) {
        return actor(spec.type().name(), spec);
    }

    @Override
    public void stop(ActorRef ref) {
        log.add(new Effect.Called("stop(" + ref.path() + ")"));
    }

    @Override
    public Events events() {
        throw new UnsupportedOperationException("a context from Alone has no events: use a Simulation");
    }

    @Override
    public void close() {
        log.add(new Effect.Called("system().close"));
    }
}
