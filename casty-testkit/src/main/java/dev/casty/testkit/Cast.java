package dev.casty.testkit;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.spi.ActorType;
import dev.casty.testkit.known.KnownActors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Creates the fakes and probes of a simulated system, and respawns them after a crash or restart. */
final class Cast {
    private static final Duration LONGEST_WAIT = Duration.ofDays(1);

    private final SimulationDriver driver;
    private final List<StandIn<?>> all = new ArrayList<>();
    private int probes;

    Cast(SimulationDriver driver) {
        this.driver = driver;
    }

    <M> Probe<M> probe(Class<M> type, ActorSystem system) {
        var taking = KnownActors.taking(Objects.requireNonNull(type, "type"));
        var name = ++probes == 1 ? "probe" : "probe-" + probes;
        ActorType<?, ?> played = taking == null ? new ProbeType(type) : taking;
        return new Probe<>(driver, enter(name, played, system), type);
    }

    <R extends ActorRef> Fake<R> fake(String name, Class<R> ref, ActorSystem system) {
        return new Fake<>(driver, enter(name, KnownActors.byRef(Objects.requireNonNull(ref, "ref")), system));
    }

    private <R extends ActorRef> StandIn<R> enter(String name, ActorType<?, R> type, ActorSystem system) {
        var standIn = new StandIn<>(name, type);
        standIn.enter(system);
        all.add(standIn);
        return standIn;
    }

    /** Respawns all fakes and probes in a new system. */
    void enter(ActorSystem system) {
        all.forEach(each -> each.enter(system));
    }

    <T extends @Nullable Object> T await(CompletionStage<T> awaited) {
        var future = awaited.toCompletableFuture();
        var unused = awaited.whenComplete((result, failure) -> driver.changed());
        if (!driver.await(LONGEST_WAIT, future::isDone)) {
            throw new AssertionError("the stage did not complete within a day of virtual time");
        }
        return future.join();
    }
}
