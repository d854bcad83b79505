package dev.casty.testkit.alone;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import dev.casty.Events;
import dev.casty.Health;
import dev.casty.inspect.Inspector;
import dev.casty.stream.Projections;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.SystemListener;
import dev.casty.transaction.TransactionBuilder;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;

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
        throw lacks("events");
    }

    @Override
    public TransactionBuilder transaction(Collection<? extends ActorRef> participants) {
        throw lacks("transactions");
    }

    @Override
    public Cancellable listen(SystemListener listener) {
        throw lacks("listeners");
    }

    @Override
    public Inspector inspector() {
        throw lacks("inspector");
    }

    @Override
    public Projections projections() {
        throw lacks("projections");
    }

    /** Does nothing, because this system holds back no work. */
    @Override
    public void startBackgroundWork() {}

    @Override
    public List<Figure> figures() {
        return List.of();
    }

    @Override
    public Health health() {
        return Health.GOOD;
    }

    @Override
    public void close() {
        log.add(new Effect.Called("system().close"));
    }

    private static UnsupportedOperationException lacks(String feature) {
        return new UnsupportedOperationException("a context from Alone has no " + feature + ": use a Simulation");
    }
}
