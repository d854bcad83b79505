package dev.casty.tests.context;

import static dev.casty.tests.puppet.Quietly.quietly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.casty.ActorFailedException;
import dev.casty.Supervision;
import dev.casty.testkit.Simulation;
import dev.casty.tests.patience.PatientSystem;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Recorder;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.Simulations;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests watching another actor for termination. */
class WatchTest {
    private static final Puppet.Note GONE = new Puppet.Note("gone");

    @Test
    void theWatcherReceivesItsChosenMessageWhenTheActorStops() {
        forEachSeed((sim, watcher, other, script) -> {
            watcher.ask(act(ctx -> ctx.watch(other, GONE)));
            sim.runUntilIdle();
            assertThat(script.log()).doesNotContain("gone");
            sim.system().stop(other);
            sim.runUntilIdle();
            assertThat(script.log()).containsOnlyOnce("gone");
        });
    }

    @Test
    void theWatcherIsNotifiedAfterTheStopHook() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var watcher = sim.system().actor("watcher", PuppetRef.spec(script));
            var its = new Script();
            its.onStop = ctx -> script.note("its stop hook");
            var other = sim.system().actor("other", PuppetRef.spec(its));
            watcher.ask(act(ctx -> ctx.watch(other, GONE)));
            sim.system().stop(other);
            sim.runUntilIdle();
            assertThat(script.log()).endsWith("its stop hook", "gone");
        });
    }

    @Test
    void watchingAStoppedActorNotifiesImmediately() {
        forEachSeed((sim, watcher, other, script) -> {
            sim.system().stop(other);
            sim.runUntilIdle();
            watcher.ask(act(ctx -> ctx.watch(other, GONE)));
            sim.runUntilIdle();
            assertThat(script.log()).containsOnlyOnce("gone");
        });
    }

    @Test
    void aRestartDoesNotNotifyWatchers() {
        forEachSeed((sim, watcher, other, script) -> {
            watcher.ask(act(ctx -> ctx.watch(other, GONE)));
            other.send(failing());
            sim.runUntilIdle();
            assertThat(script.log()).doesNotContain("gone");
            sim.system().stop(other);
            sim.runUntilIdle();
            assertThat(script.log()).contains("gone");
        });
    }

    @Test
    void givingUpNotifiesWatchers() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var watcher = sim.system().actor("watcher", PuppetRef.spec(script));
            var other = sim.system().actor("other", PuppetRef.spec(new Script()).supervision(Supervision.stop()));
            watcher.ask(act(ctx -> ctx.watch(other, GONE)));
            other.send(failing());
            sim.runUntilIdle();
            assertThat(script.log()).contains("gone");
        });
    }

    @Test
    void aSecondWatchOnlyChangesTheMessage() {
        forEachSeed((sim, watcher, other, script) -> {
            watcher.ask(act(ctx -> {
                ctx.watch(other, GONE);
                ctx.watch(other, new Puppet.Note("second"));
            }));
            sim.system().stop(other);
            sim.runUntilIdle();
            assertThat(script.log()).containsExactly("start#1", "second");
        });
    }

    @Test
    void unwatchCancelsTheWatch() {
        forEachSeed((sim, watcher, other, script) -> {
            watcher.ask(act(ctx -> {
                ctx.watch(other, GONE);
                ctx.unwatch(other);
                ctx.unwatch(other);
            }));
            sim.system().stop(other);
            sim.runUntilIdle();
            assertThat(script.log()).doesNotContain("gone");
        });
    }

    @Test
    void unwatchDropsANotificationThatIsAlreadyQueued() {
        forEachSeed((sim, watcher, other, script) -> {
            var third = sim.system().actor("third", PuppetRef.spec(new Script()));
            watcher.ask(act(ctx -> ctx.watch(other, GONE)));
            watcher.send(act(ctx -> {
                sim.system().stop(other);
                wait(third);
            }));
            watcher.send(act(ctx -> {}));
            // The notification is queued behind this message, which entered the mailbox first.
            watcher.send(act(ctx -> {
                wait(third);
                ctx.unwatch(other);
            }));
            sim.runUntilIdle();
            assertThat(script.log()).doesNotContain("gone");
        });
    }

    @Test
    void anActorCanWatchAgainAfterUnwatch() {
        forEachSeed((sim, watcher, other, script) -> {
            watcher.ask(act(ctx -> {
                ctx.watch(other, GONE);
                ctx.unwatch(other);
                ctx.watch(other, new Puppet.Note("again"));
            }));
            sim.system().stop(other);
            sim.runUntilIdle();
            assertThat(script.log()).containsExactly("start#1", "again");
        });
    }

    @Test
    void anActorCannotWatchItself() {
        forEachSeed((sim, watcher, other, script) -> {
            var failure = catchThrowableOfType(
                    ActorFailedException.class, () -> watcher.ask(act(ctx -> ctx.watch(ctx.self(), GONE))));
            assertThat(failure.getCause())
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("/watcher")
                    .hasMessageContaining("itself");
        });
    }

    @Test
    void aStoppedWatcherIsNotNotifiedAndLeavesNoDeadLetter() {
        forEachSeed((sim, watcher, other, script) -> {
            var events = new Recorder(sim.system());
            watcher.ask(act(ctx -> ctx.watch(other, GONE)));
            sim.system().stop(watcher);
            sim.runUntilIdle();
            sim.system().stop(other);
            sim.runUntilIdle();
            assertThat(script.log()).doesNotContain("gone");
            assertThat(events.all()).isEmpty();
        });
    }

    @Test
    void aRestartedWatcherStillWatches() {
        forEachSeed((sim, watcher, other, script) -> {
            watcher.ask(act(ctx -> ctx.watch(other, GONE)));
            watcher.send(failing());
            watcher.ask(new Puppet.Note("restarted"));
            sim.system().stop(other);
            sim.runUntilIdle();
            assertThat(script.log()).endsWith("restarted", "gone");
        });
    }

    @Test
    void anActorOfAnotherSystemCanBeWatched() {
        try (var here = PatientSystem.create();
                var there = PatientSystem.create()) {
            var script = new Script();
            var watcher = here.actor("watcher", PuppetRef.spec(script));
            var other = there.actor("other", PuppetRef.spec(new Script()));
            watcher.ask(act(ctx -> ctx.watch(other, GONE)));
            there.stop(other);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> script.log().contains("gone"));
        }
    }

    private interface Body {
        void run(Simulation sim, PuppetRef watcher, PuppetRef other, Script script);
    }

    private static void forEachSeed(Body body) {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var watcher = sim.system().actor("watcher", PuppetRef.spec(script));
            body.run(sim, watcher, sim.system().actor("other", PuppetRef.spec(new Script())), script);
        });
    }

    /** Blocks briefly, so that all other actors can become idle. */
    private static void wait(PuppetRef third) {
        quietly(() -> third.ask(new Puppet.Defer((_, to) -> {}), Duration.ofMillis(1)));
    }

    private static Puppet.Act failing() {
        return act(ctx -> {
            throw new IllegalStateException("x");
        });
    }

    private static Puppet.Act act(Puppet.Action action) {
        return new Puppet.Act(action);
    }
}
