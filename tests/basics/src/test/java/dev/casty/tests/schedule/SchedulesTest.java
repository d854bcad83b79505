package dev.casty.tests.schedule;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.casty.ActorSystem;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.schedule.Cron;
import dev.casty.testkit.Simulation;
import dev.casty.tests.shared.CounterRef;
import dev.casty.tests.shared.Figures;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SchedulesTest {
    private static final Cron EVEN_MINUTES = Cron.parse("*/2 * * * *", ZoneOffset.UTC);

    private static void simulate(Consumer<Simulation> test) {
        Seeds.forEach(4, seed -> Simulation.run(seed, new MemoryJournal(), test));
    }

    private static Chronicle.Times times(Simulation sim) {
        return ChronicleRef.of(sim.system()).times();
    }

    private static Instant now(Simulation sim) {
        return sim.system().clock().instant();
    }

    /** Starts between two times, and returns the first three minutes that follow. */
    private static List<Instant> start(Simulation sim, String... names) {
        sim.advance(ofSeconds(90 - now(sim).getEpochSecond() % 60));
        sim.startSchedules(names).runUntilIdle();
        return Minutes.between(now(sim), now(sim).plus(ofMinutes(3)));
    }

    private static double figure(Simulation sim, String name) {
        return Figures.sum(sim.system(), name);
    }

    @Test
    void aSimulationStartsNoScheduleByItself() {
        simulate(sim -> {
            sim.advance(ofMinutes(3));

            assertThat(times(sim).all()).isEmpty();
        });
    }

    @Test
    void aNewScheduleStartsFromNow() {
        simulate(sim -> {
            sim.advance(ofMinutes(10));
            var minutes = start(sim, Chronicle.ALL);
            sim.advance(ofMinutes(3));

            assertThat(times(sim)).isEqualTo(new Chronicle.Times(minutes, List.of()));
            assertThat(sim.system().inspector().schedules()).singleElement().satisfies(status -> {
                assertThat(status.last()).contains(minutes.getLast());
                assertThat(status.next()).contains(minutes.getLast().plusSeconds(60));
            });
        });
    }

    @Test
    void noCrashRepeatsOrLosesATime() {
        var start = new AtomicReference<Instant>();
        int commits = Simulation.crashAtEveryCommit(
                sim -> {
                    start(sim, Chronicle.ALL, Chronicle.LATEST);
                    sim.advance(ofSeconds(1));
                    start.set(now(sim));
                },
                ofMinutes(3),
                sim -> {
                    sim.advance(ofSeconds(90 - now(sim).getEpochSecond() % 60));
                    var minutes = Minutes.between(start.get(), now(sim));
                    assertThat(times(sim)).isEqualTo(new Chronicle.Times(minutes, minutes));
                });

        assertThat(commits).isGreaterThan(6);
    }

    @Test
    void ofTheMissedTimesTheLatestRunsOrWithCatchUpAll() {
        simulate(sim -> {
            var minutes = start(sim, Chronicle.ALL, Chronicle.LATEST);
            sim.setClock(ofMinutes(3));
            sim.crash();
            sim.advance(ofSeconds(10));

            assertThat(times(sim)).isEqualTo(new Chronicle.Times(minutes, List.of(minutes.getLast())));
        });
    }

    @Test
    void settingTheClockBackRepeatsNothing() {
        simulate(sim -> {
            var minutes = start(sim, Chronicle.ALL);
            sim.advance(ofMinutes(2));
            sim.setClock(ofMinutes(-2));
            sim.restart();
            sim.advance(ofMinutes(3));

            assertThat(times(sim).all()).isEqualTo(minutes);
        });
    }

    @Test
    void aChangedExpressionAppliesFromThenOn() {
        simulate(sim -> {
            sim.schedule(Chronicle.ALL, EVEN_MINUTES);
            var minutes = start(sim, Chronicle.ALL);
            sim.advance(ofMinutes(3));
            var change = now(sim);
            sim.schedule(Chronicle.ALL, Cron.parse("* * * * *", ZoneOffset.UTC)).advance(ofMinutes(2));

            assertThat(times(sim).all())
                    .containsExactlyElementsOf(Stream.concat(
                                    minutes.stream().filter(Minutes::isEven),
                                    Minutes.between(change, now(sim)).stream())
                            .toList());
        });
    }

    @Test
    void aPauseCountsLikeDowntime() {
        simulate(sim -> {
            var minutes = start(sim, Chronicle.ALL);
            sim.schedule(Chronicle.ALL, Cron.NEVER).advance(ofMinutes(3));
            assertThat(times(sim).all()).isEmpty();

            sim.schedule(Chronicle.ALL, Cron.parse("* * * * *", ZoneOffset.UTC)).advance(ofSeconds(1));

            assertThat(times(sim).all()).isEqualTo(minutes);
        });
    }

    @Test
    void aRefusalEndsOnlyThatRun() {
        simulate(sim -> {
            var runs = new ArrayList<Instant>();
            sim.provide(Chore.Work.class, (time, ctx) -> {
                runs.add(time);
                throw new Chore.Rejected("not today");
            });
            var minutes = start(sim, Chore.NAME);
            sim.advance(ofMinutes(3));

            assertThat(runs).isEqualTo(minutes);
            assertThat(figure(sim, "casty.schedule.refused")).isEqualTo(3);
        });
    }

    @Test
    void aFailingRunIsRetriedAndHoldsBackTheNext() {
        simulate(sim -> {
            var runs = new ArrayList<Instant>();
            var isBroken = new AtomicBoolean(true);
            sim.provide(Chore.Work.class, (time, ctx) -> {
                runs.add(time);
                if (isBroken.get()) {
                    throw new IllegalStateException("the service is down");
                }
            });
            var minutes = start(sim, Chore.NAME);
            sim.advance(ofMinutes(3));
            assertThat(runs).hasSizeGreaterThan(2).containsOnly(minutes.getFirst());
            assertThat(figure(sim, "casty.schedule.overdue")).isEqualTo(150);

            isBroken.set(false);
            sim.restart(); // the open call resumes
            sim.advance(ofMinutes(6));

            assertThat(runs)
                    .isSorted()
                    .doesNotContain(minutes.get(1))
                    .endsWith(now(sim).truncatedTo(ChronoUnit.MINUTES));
            assertThat(figure(sim, "casty.schedule.overdue")).isZero();
        });
    }

    @Test
    void aRunMayOnlyReadWithItsAsks() {
        simulate(sim -> {
            var failures = new ArrayList<Throwable>();
            sim.provide(
                    Chore.Work.class,
                    (time, ctx) -> failures.add(
                            catchThrowable(() -> CounterRef.of(ctx, "runs").add())));
            start(sim, Chore.NAME);
            sim.advance(ofMinutes(1));

            assertThat(failures).isNotEmpty().doesNotContainNull();
            assertThat(CounterRef.of(sim.system(), "runs").count()).isZero();
        });
    }

    @Test
    void aSystemWithoutAJournalFailsToStartByName() {
        var builder = ActorSystem.builder().schedule(Chronicle.ALL, Cron.NEVER).schedule(Chronicle.LATEST, Cron.NEVER);

        assertThatThrownBy(builder::build)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("[chore]", "no journal");
        builder.schedule(Chore.NAME, Cron.NEVER).build().close();
    }
}
