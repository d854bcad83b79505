package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSpec;
import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.replicas.Sleeper.Life;
import dev.casty.tests.replicas.Sleeper.Reason;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Passivation in a single process. {@link PassivationTest} covers clusters. */
class IdleActorTest {
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration MOMENT = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofDays(1);
    private static final int NOTES = Math.max(500, Depth.scaled(10_000));
    private static final int SENDERS = 6;

    private static ActorSpec<SleeperRef> spec() {
        return SleeperRef.spec().passivateAfter(IDLE);
    }

    private static void simulate(Consumer<Simulation> test) {
        Simulation.run(1, new MemoryJournal(), test);
    }

    @Test
    void anIdleActorIsPassivatedAndTheNextMessageReactivatesIt() {
        simulate(simulation -> {
            var ref = simulation.system().actor("sleeper", spec());
            for (int round = 0; round < 3; round++) {
                ref.ask(new Sleeper.Note(0, round));
                simulation.advance(IDLE.minus(MOMENT));
                assertThat(ref.ask(new Sleeper.Look()))
                        .as("before its time")
                        .isEqualTo(new Life(round + 1, round, round + 1, 0));
                simulation.advance(IDLE.plus(MOMENT));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void passivationAddsNoEntry(boolean changes) {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, simulation -> {
            var cart = simulation.system().actor("cart", TallyRef.spec().passivateAfter(IDLE));
            if (changes) {
                cart.ask(new Tally.Add(1));
            }
            simulation.advance(IDLE.plus(MOMENT));
        });
        try (var open = journal.open()) {
            assertThat(open.read("/cart").sequence()).isEqualTo(changes ? 1 : 0);
        }
    }

    @Test
    void oldAndNewRefsReachTheSameActor() {
        simulate(simulation -> {
            var ref = simulation.system().actor("sleeper", spec());
            var itself = ref.ask(new Sleeper.Self());
            simulation.advance(IDLE.plus(MOMENT));
            var again = simulation.system().actor("sleeper", spec());
            assertThat(again).isEqualTo(ref).isEqualTo(itself);
            again.send(new Sleeper.Note(0, 0));
            itself.send(new Sleeper.Note(0, 1));
            assertThat(ref.ask(new Sleeper.Look())).isEqualTo(new Life(2, 1, 2, 0));
        });
    }

    @Test
    void aStoredRefReactivatesTheActorEvenAfterARestart() {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, simulation -> {
            var ref = simulation.system().actor("sleeper", spec());
            ref.ask(new Sleeper.Note(0, 0));
            simulation.system().actor("keeper", KeeperRef.spec()).ask(new Keeper.Keep(ref));
            simulation.advance(IDLE.plus(MOMENT));
        });
        Simulation.run(2, journal, simulation -> {
            var keeper = simulation.system().actor("keeper", KeeperRef.spec());
            for (int round = 1; round < 4; round++) {
                keeper.ask(new Keeper.Pass(new Sleeper.Note(0, round)));
                assertThat(keeper.ask(new Keeper.Look())).isEqualTo(new Life(round + 1, round, round + 1, 0));
                simulation.advance(IDLE.plus(MOMENT));
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void anActorWithPendingWorkIsNotPassivated(Reason reason) {
        simulate(simulation -> {
            var ref = simulation.system().actor("sleeper", spec());
            var answer = ref.askAsync(new Sleeper.Stay(reason), TIMEOUT);
            simulation.advance(IDLE.multipliedBy(5));
            assertThat(ref.ask(new Sleeper.Look())).isEqualTo(new Life(1, 0, 0, 0));
            ref.ask(new Sleeper.Come());
            simulation.advance(MOMENT);
            assertThat(answer).isCompletedWithValue("stays");
        });
    }

    @Test
    void aWatcherIsNotifiedOfTerminationButNotOfPassivation() {
        simulate(simulation -> {
            var ref = simulation.system().actor("sleeper", spec());
            var guard = simulation.system().actor("guard", SleeperRef.spec().durable(false));
            simulation.advance(IDLE.plus(MOMENT));
            guard.ask(new Sleeper.Watch(ref));
            simulation.advance(IDLE.multipliedBy(3));
            assertThat(guard.ask(new Sleeper.HaveEnded())).isZero();
            simulation.system().stop(ref);
            simulation.advance(MOMENT);
            assertThat(guard.ask(new Sleeper.HaveEnded())).isOne();
        });
    }

    @Test
    void aPassivatedActorCanBeStoppedAndRespawned() {
        simulate(simulation -> {
            var ref = simulation.system().actor("sleeper", spec());
            simulation.advance(IDLE.plus(MOMENT));
            simulation.system().stop(ref);
            var next = simulation.system().actor("sleeper", spec());
            assertThat(next.ask(new Sleeper.Look()).stops()).isEqualTo(2);
            assertThatThrownBy(() -> ref.ask(new Sleeper.Look())).isInstanceOf(ActorStoppedException.class);
        });
    }

    @Test
    void aClosedSystemReactivatesNoActor() {
        var system = ActorSystem.builder().journal(new MemoryJournal()).build();
        var ref = system.actor("sleeper", SleeperRef.spec().passivateAfter(Duration.ofMillis(1)));
        ref.ask(new Sleeper.Look());
        LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        system.close();
        assertThatThrownBy(() -> ref.ask(new Sleeper.Look())).isInstanceOf(ActorStoppedException.class);
    }

    /**
     * Uses real threads that pause for about the idle timeout. Some drop their refs, so the actor may get a new cell.
     */
    @Test
    void noMessageIsLostOrReorderedDuringPassivation() {
        try (var system = ActorSystem.builder().journal(new MemoryJournal()).build()) {
            var spec = SleeperRef.spec().passivateAfter(Duration.ofMillis(1));
            var senders = IntStream.range(0, SENDERS)
                    .mapToObj(sender -> CompletableFuture.runAsync(() -> send(system, spec, sender)))
                    .toList();
            senders.forEach(CompletableFuture::join);
            var life = system.actor("sleeper", spec).ask(new Sleeper.Look());
            assertThat(life.starts()).isGreaterThan(1);
            assertThat(life).isEqualTo(new Life(life.starts(), life.starts() - 1, (long) SENDERS * NOTES, 0));
        }
    }

    private static void send(ActorSystem system, ActorSpec<SleeperRef> spec, int sender) {
        var random = new SplittableRandom(sender);
        for (long number = 0; number < NOTES; number++) {
            var ref = system.actor("sleeper", spec);
            if (random.nextInt(10) == 0) {
                ref.ask(new Sleeper.Note(sender, number));
            } else {
                ref.send(new Sleeper.Note(sender, number));
            }
            if (random.nextInt(10) == 0) {
                LockSupport.parkNanos(random.nextInt(4_000_000));
            }
        }
        system.actor("sleeper", spec).ask(new Sleeper.Look());
    }

    @Test
    void aNonDurableActorCannotBePassivated() {
        simulate(simulation -> assertThatThrownBy(() -> simulation.system().actor("sleeper", spec().durable(false)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("annotate the class with @Durable"));
    }
}
