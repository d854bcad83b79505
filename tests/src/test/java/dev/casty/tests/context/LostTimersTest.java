package dev.casty.tests.context;

import static dev.casty.tests.puppet.StoredPuppet.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.StoredPuppet;
import dev.casty.tests.puppet.StoredPuppetRef;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks what is logged about the timers that an actor loses. */
class LostTimersTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final StoredPuppet.Run START_TIMER = run(ctx -> ctx.schedule(HOUR, StoredPuppet.hold()));
    private static final StoredPuppet.Run FAIL = run(ctx -> {
        throw new IllegalStateException("jammed");
    });

    private final CapturedLog log = new CapturedLog();

    /** Starts its timer in the start hook, and again each time it fires. */
    @Actor
    @Durable
    static final class Poller {
        record Poll() {}

        record Fail() {}

        @OnStart
        void start(LostTimersTest_PollerContext ctx) {
            ctx.schedule(HOUR, new Poll());
        }

        @On
        void poll(Poll poll, LostTimersTest_PollerContext ctx) {
            start(ctx);
        }

        @On
        void fail(Fail fail) {
            throw new IllegalStateException("jammed");
        }
    }

    @AfterEach
    void restoreLog() {
        log.close();
    }

    @Test
    void aMoveWarnsOfTheTimersOfAnActorAndItsChildren() {
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
            var game = cluster.node(0).actor("game", StoredPuppetRef.spec().scope(ClusterScope.cluster()));
            var host = new AtomicReference<ActorSystem>();
            game.ask(START_TIMER);
            game.ask(run(ctx -> {
                host.set(ctx.system());
                ctx.actor("clock", PuppetRef.spec(new Script()))
                        .ask(new Puppet.Act(its -> its.receiveTimeout(HOUR, new Puppet.Note("idle"))));
            }));
            cluster.leave(IntStream.range(0, 3)
                    .filter(each -> cluster.node(each) == host.get())
                    .findFirst()
                    .orElseThrow());

            assertThat(lines("has lost its timer"))
                    .hasSize(2)
                    .allMatch(each -> each.startsWith("WARN") && each.contains("use a reminder"))
                    .anyMatch(each -> each.contains(
                            game.path() + " has lost its timer for StoredPuppet.Hold, because it is moving"))
                    .anyMatch(each -> each.contains(game.path() + "/clock has lost its timer for Puppet.Note"));
        });
    }

    @Test
    void restartsOfDurableActorsWarnOnceAMinute() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            for (var name : List.of("a", "b", "c")) {
                var game = sim.actor(name, StoredPuppetRef.spec());
                game.send(START_TIMER);
                game.send(FAIL);
                sim.advance(Duration.ofSeconds(40));
            }
            assertThat(lines("has lost its timer"))
                    .satisfiesExactly(
                            first -> assertThat(first).contains("/a has lost", "because it is restarting"),
                            second -> assertThat(second).contains("/c has lost", "1 more were lost"));
        });
    }

    @Test
    void aTimerThatACrashWouldDropIsAnnouncedOnceAndARequestedStopAddsNothing() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            for (var name : List.of("a", "b")) {
                var game = sim.actor(name, StoredPuppetRef.spec());
                game.ask(START_TIMER);
                sim.system().stop(game);
            }
        });
        assertThat(lines(" timer "))
                .singleElement()
                .asString()
                .startsWith("INFO")
                .contains("starts a timer for StoredPuppet.Hold in a handler");
    }

    @Test
    void aTimerThatTheStartHookStartsIsNotLogged() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var poller = sim.actor("poller", LostTimersTest_PollerRef.spec());
            sim.advance(HOUR.multipliedBy(2));
            poller.send(new Poller.Fail());
            sim.runUntilIdle();
        });
        assertThat(lines("was restarted")).hasSize(1);
        assertThat(lines(" timer ")).isEmpty();
    }

    @Test
    void norIsATimerThatEndsTogetherWithItsActorsState() {
        Simulation.run(1, sim -> {
            sim.actor("puppet", PuppetRef.spec(new Script())).send(new Puppet.Act(ctx -> {
                ctx.schedule(HOUR, new Puppet.Note("late"));
                throw new IllegalStateException("jammed");
            }));
            sim.runUntilIdle();
        });
        assertThat(lines("was restarted")).hasSize(1);
        assertThat(lines(" timer ")).isEmpty();
    }

    private List<String> lines(String part) {
        return log.lines().stream().filter(each -> each.contains(part)).toList();
    }
}
