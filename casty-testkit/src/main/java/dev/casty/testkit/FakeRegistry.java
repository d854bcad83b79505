package dev.casty.testkit;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.spi.ActorType;
import dev.casty.testkit.lookup.ActorTypeLookup;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.stub.ProbeType;
import dev.casty.testkit.stub.StubActor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Creates the fakes and probes of a simulated system, and respawns them after a crash or restart. */
final class FakeRegistry {
    private static final Duration AWAIT_TIMEOUT = Duration.ofDays(1);

    private final SimulationScheduler scheduler;
    private final List<StubActor<?>> stubs = new ArrayList<>();
    private int probes;

    FakeRegistry(SimulationScheduler scheduler) {
        this.scheduler = scheduler;
    }

    <M> Probe<M> probe(Class<M> type, ActorSystem system) {
        var receiverType = ActorTypeLookup.accepting(Objects.requireNonNull(type, "type"));
        var name = ++probes == 1 ? "probe" : "probe-" + probes;
        ActorType<?, ?> actorType = receiverType == null ? new ProbeType(type) : receiverType;
        return new Probe<>(scheduler, register(name, actorType, system), type);
    }

    <R extends ActorRef> Fake<R> fake(String name, Class<R> ref, ActorSystem system) {
        return new Fake<>(scheduler, register(name, ActorTypeLookup.byRef(Objects.requireNonNull(ref, "ref")), system));
    }

    private <R extends ActorRef> StubActor<R> register(String name, ActorType<?, R> type, ActorSystem system) {
        var stub = new StubActor<>(name, type);
        stub.spawnIn(system);
        stubs.add(stub);
        return stub;
    }

    /** Respawns all fakes and probes in a new system. */
    void respawnIn(ActorSystem system) {
        stubs.forEach(each -> each.spawnIn(system));
    }

    <T extends @Nullable Object> T await(CompletionStage<T> awaited) {
        var future = awaited.toCompletableFuture();
        var _ = awaited.whenComplete((result, failure) -> scheduler.wakeDriver());
        if (!scheduler.await(AWAIT_TIMEOUT, future::isDone)) {
            throw new AssertionError("the stage did not complete within a day of virtual time");
        }
        return future.join();
    }
}
