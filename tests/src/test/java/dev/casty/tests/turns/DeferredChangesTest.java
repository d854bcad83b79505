package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A handler's changes to watches, timers and children share the fate of its commit. */
class DeferredChangesTest {
    private static final Duration LONG_ENOUGH = Duration.ofMinutes(5);

    record Add() {}

    record Total() {}

    @Actor
    @Durable
    @Keyed("counter")
    @Prefix("Counter")
    static final class Counter {
        int count;

        Counter(int number) {}

        @On
        void add(Add add) {
            count++;
        }

        @On
        int total(Total total) {
            return count;
        }
    }

    /** Adds to the counter when it starts for the first time. */
    @Actor
    @Durable
    @Prefix("Clerk")
    static final class Clerk {
        boolean hasAdded;

        @OnStart
        void start(ClerkContext ctx) {
            if (!hasAdded) {
                hasAdded = true;
                ctx.deliverTo(CounterRef.of(ctx, 1)).send(new Add());
            }
        }

        @On
        void total(Total total) {}
    }

    @Actor
    @Durable
    @Keyed("office")
    @Prefix("Office")
    static final class Office {
        record Hire(boolean thenStops) {}

        int clerks;

        Office(int number) {}

        @OnStart
        void start(OfficeContext ctx) {
            if (clerks > 0) {
                ctx.actor("clerk", ClerkRef.spec());
            }
        }

        @On
        void hire(Hire hire, OfficeContext ctx) {
            clerks = 1;
            ctx.actor("clerk", ClerkRef.spec());
            if (hire.thenStops()) {
                ctx.stop();
            }
        }

        @On
        int total(Total total) {
            return clerks;
        }
    }

    /** Counts the end of a timer, and of an actor that it watches. */
    @Actor
    @Durable
    @Prefix("Guard")
    static final class Guard {
        record Watch(ClerkRef clerk) {}

        record Unwatch(ClerkRef clerk) {}

        record CancelTimer() {}

        int count;
        transient Cancellable timer = () -> {};

        @OnStart
        void start(GuardContext ctx) {
            timer = ctx.schedule(Duration.ofDays(2), new Add());
        }

        @On
        void watch(Watch watch, GuardContext ctx) {
            ctx.watch(watch.clerk(), new Add());
        }

        @On
        void unwatch(Unwatch unwatch, GuardContext ctx) {
            ctx.unwatch(unwatch.clerk());
            ctx.refuse(new IllegalArgumentException("no"));
        }

        @On
        void cancel(CancelTimer cancel, GuardContext ctx) {
            timer.cancel();
            ctx.refuse(new IllegalArgumentException("no"));
        }

        @On
        void add(Add add) {
            count++;
        }

        @On
        int total(Total total) {
            return count;
        }
    }

    @Test
    void aRefusedUnwatchKeepsTheWatch() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var guard = sim.actor("guard", GuardRef.spec());
            var clerk = sim.actor("clerk", ClerkRef.spec());
            guard.ask(new Guard.Watch(clerk));
            assertThatThrownBy(() -> guard.ask(new Guard.Unwatch(clerk))).hasRootCauseMessage("no");

            sim.system().stop(clerk);
            sim.advance(LONG_ENOUGH);

            assertThat(guard.ask(new Total())).isEqualTo(1);
        });
    }

    @Test
    void aRefusedCancellationKeepsTheTimer() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var guard = sim.actor("guard", GuardRef.spec());
            sim.advance(Duration.ofDays(1));
            assertThatThrownBy(() -> guard.ask(new Guard.CancelTimer())).hasRootCauseMessage("no");

            sim.advance(Duration.ofDays(1).plus(LONG_ENOUGH));
            assertThat(guard.ask(new Total())).as("at its original time").isEqualTo(1);
            sim.advance(Duration.ofDays(3));
            assertThat(guard.ask(new Total())).isEqualTo(1);
        });
    }

    @Test
    void aChildWorksOnceIfItsParentStopsInTheSameHandler() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.slowDisk(Duration.ofMillis(10), Duration.ofMillis(50));
            OfficeRef.of(sim.system(), 1).ask(new Office.Hire(true));
            sim.advance(LONG_ENOUGH);

            assertThat(clerks(sim.system())).isEqualTo(1);
            sim.advance(LONG_ENOUGH);
            assertThat(count(sim.system())).isEqualTo(1);
        });
    }

    @Test
    void aChildWorksIfAndOnlyIfItsParentsChangeSurvivesAFailover() {
        Seeds.forEach(
                Depth.of(3, 8, 2_000),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 3, cluster -> {
                    var random = new SplittableRandom(seed);
                    cluster.advance(Duration.ofSeconds(10));
                    assertThat(clerks(cluster.node(0))).isZero();
                    cluster.slowJournal(Duration.ofMillis(10));

                    OfficeRef.of(cluster.node(0), 1).send(new Office.Hire(false));
                    cluster.advance(Duration.ofMillis(random.nextInt(60)));
                    cluster.kill(1 + random.nextInt(2));
                    cluster.advance(LONG_ENOUGH);

                    int clerks = clerks(cluster.node(0));
                    cluster.advance(LONG_ENOUGH);
                    assertThat(count(cluster.node(0))).isEqualTo(clerks);
                }));
    }

    private static int clerks(ActorSystem system) {
        return OfficeRef.of(system, 1).ask(new Total());
    }

    private static int count(ActorSystem system) {
        return CounterRef.of(system, 1).ask(new Total());
    }
}
