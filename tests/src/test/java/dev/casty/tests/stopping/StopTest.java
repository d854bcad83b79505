package dev.casty.tests.stopping;

import static dev.casty.tests.puppet.Quietly.quietly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import dev.casty.ActorStoppedException;
import dev.casty.Supervision;
import dev.casty.SystemEvent;
import dev.casty.depth.CapturedLog;
import dev.casty.testkit.Simulation;
import dev.casty.tests.patience.PatientSystem;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetContext;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Recorder;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.Simulations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests stopping an actor in each phase of its lifecycle, and closing a system. */
class StopTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void anActorStopsItselfAfterTheMessageThatItIsHandling() {
        Simulations.forEachSeed(sim -> {
            var events = new Recorder(sim.system());
            var script = new Script();
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            puppet.send(new Puppet.Act(ctx -> {
                ctx.stop();
                script.note("still in the handler");
            }));
            var late = new Puppet.Note("late");
            puppet.send(late);
            sim.runUntilIdle();
            assertThat(script.log()).containsExactly("start#1", "still in the handler", "stop#1");
            assertThat(events.deadLetters()).isEqualTo(List.of(late));
        });
    }

    @Test
    void theSystemStopsAnActorOnce() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            sim.runUntilIdle();
            sim.system().stop(puppet);
            sim.system().stop(puppet);
            sim.runUntilIdle();
            sim.system().stop(puppet);
            sim.runUntilIdle();
            assertThat(script.log()).containsExactly("start#1", "stop#1");
        });
    }

    @Test
    void childrenAndTheirChildrenStopFirst() {
        Simulations.forEachSeed(sim -> {
            var order = new ArrayList<String>();
            var top = sim.system().actor("top", PuppetRef.spec(named("top", order, 2)));
            sim.runUntilIdle();
            sim.system().stop(top);
            sim.runUntilIdle();
            assertThat(order).hasSize(7).last().isEqualTo("top");
            for (var parent : List.of("top.1", "top.2")) {
                assertThat(order.indexOf(parent)).isGreaterThan(order.indexOf(parent + ".1"));
                assertThat(order.indexOf(parent)).isGreaterThan(order.indexOf(parent + ".2"));
            }
        });
    }

    @Test
    void aParentStopsAChild() {
        Simulations.forEachSeed(sim -> {
            var its = new Script();
            var parent = sim.system().actor("parent", PuppetRef.spec(new Script()));
            parent.ask(new Puppet.Act(ctx -> ctx.stop(ctx.actor("child", PuppetRef.spec(its)))));
            sim.runUntilIdle();
            assertThat(its.log()).last().isEqualTo("stop#1");
            Object children = parent.ask(new Puppet.Compute(PuppetContext::children));
            assertThat(children).isEqualTo(List.of());
        });
    }

    @Test
    void aContextCanOnlyStopItsOwnChildren() {
        Simulations.forEachSeed(sim -> {
            var other = sim.system().actor("other", PuppetRef.spec(new Script()));
            var thrown = new AtomicReference<Throwable>();
            sim.system()
                    .actor("puppet", PuppetRef.spec(new Script()))
                    .ask(new Puppet.Act(ctx -> thrown.set(catchThrowable(() -> ctx.stop(other)))));
            assertThat(thrown.get())
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("/other")
                    .hasMessageContaining("not a child of /puppet");
            other.ask(new Puppet.Note("alive"));
        });
    }

    @Test
    void stoppingAnotherSystemsActorIsRejected() {
        try (var here = PatientSystem.builder().name("here").build();
                var there = PatientSystem.create()) {
            var foreign = there.actor("foreign", PuppetRef.spec(new Script()));
            assertThatThrownBy(() -> here.stop(foreign))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("/foreign")
                    .hasMessageContaining("'here'");
            foreign.ask(new Puppet.Note("alive"));
        }
    }

    @Test
    void queuedMessagesBecomeDeadLettersAndQueuedAsksFailImmediately() {
        Simulations.forEachSeed(sim -> {
            var events = new Recorder(sim.system());
            var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
            puppet.send(new Puppet.Act(PuppetContext::stop));
            var letters = new ArrayList<Object>();
            for (int i = 0; i < 5; i++) {
                var note = new Puppet.Note("" + i);
                letters.add(note);
                puppet.send(note);
            }
            var asked = puppet.askAsync(new Puppet.Note("asked"));
            var begin = sim.now();
            sim.runUntilIdle();
            assertThat(sim.now()).isEqualTo(begin);
            assertThat(events.deadLetters()).isEqualTo(letters);
            assertThat(events.of(SystemEvent.DeadLetter.class))
                    .allMatch(e -> e.path().equals("/puppet") && e.reason().contains("stopped"));
            assertThat(asked)
                    .failsWithin(Duration.ZERO)
                    .withThrowableOfType(ExecutionException.class)
                    .withCauseInstanceOf(ActorStoppedException.class);
            puppet.send(new Puppet.Note("afterwards"));
            sim.runUntilIdle();
            assertThat(events.deadLetters()).hasSize(6);
        });
    }

    @Test
    void aThrowingStopHookIsReportedAndTheStopContinues() {
        Simulations.forEachSeed(sim -> {
            var events = new Recorder(sim.system());
            var script = new Script();
            script.onStop = ctx -> {
                throw new IllegalStateException("hook");
            };
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            sim.runUntilIdle();
            sim.system().stop(puppet);
            sim.runUntilIdle();
            assertThat(catchThrowable(() -> puppet.ask(new Puppet.Note("n"))))
                    .isInstanceOf(ActorStoppedException.class);
            assertThat(events.of(SystemEvent.HookFailed.class)).singleElement().satisfies(event -> {
                assertThat(event.path()).isEqualTo("/puppet");
                assertThat(event.hook()).isEqualTo("@OnStop");
                assertThat(event.cause()).hasMessage("hook");
            });
        });
    }

    @Test
    void aStopHookMaySendAndAskButNotStartNewWork() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var other = sim.system().actor("other", PuppetRef.spec(script));
            var its = new Script();
            var refused = new ArrayList<Throwable>();
            its.onStop = ctx -> {
                other.ask(new Puppet.Note("asked"));
                var context = (PuppetContext) ctx;
                var note = new Puppet.Note("never");
                refused.add(catchThrowable(() -> context.schedule(SECOND, note)));
                refused.add(catchThrowable(() -> context.tick(SECOND, note)));
                refused.add(catchThrowable(() -> context.receiveTimeout(SECOND, note)));
                refused.add(catchThrowable(() -> context.actor("child", PuppetRef.spec(new Script()))));
                refused.add(catchThrowable(() -> context.watch(other, note)));
                refused.add(catchThrowable(context::unbecome));
            };
            var puppet = sim.system().actor("puppet", PuppetRef.spec(its));
            sim.runUntilIdle();
            sim.system().stop(puppet);
            sim.runUntilIdle();
            assertThat(script.log()).contains("asked");
            assertThat(refused)
                    .hasSize(6)
                    .allMatch(e ->
                            e instanceof IllegalStateException && e.getMessage().contains("is stopping or restarting"));
        });
    }

    @Test
    void anActorThatBacksOffIsStoppedWithoutANewInstance() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var rules = Supervision.restart().backoff(SECOND, SECOND, 1);
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script).supervision(rules));
            puppet.send(failing());
            sim.advance(Duration.ofMillis(500));
            var waiting = puppet.askAsync(new Puppet.Note("waiting"));
            sim.system().stop(puppet);
            sim.advance(Duration.ofMinutes(1));
            assertThat(script.log()).containsExactly("start#1", "preRestart#1 x Act");
            assertThat(waiting)
                    .failsWithin(Duration.ZERO)
                    .withThrowableOfType(ExecutionException.class)
                    .withCauseInstanceOf(ActorStoppedException.class);
        });
    }

    @Test
    void aRestartingActorStopsOnceItsChildrenHaveStopped() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var its = new Script();
            var third = sim.system().actor("third", PuppetRef.spec(new Script()));
            its.onStop = ctx -> quietly(() -> third.ask(new Puppet.Defer((_, _) -> {}), SECOND));
            script.onStart = ctx -> ctx.actor("child", PuppetRef.spec(its));
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            sim.runUntilIdle();
            puppet.send(failing());
            sim.advance(Duration.ofMillis(500));
            assertThat(its.log()).endsWith("stop#1");
            assertThat(script.log()).containsExactly("start#1");
            sim.system().stop(puppet);
            sim.advance(Duration.ofMinutes(1));
            assertThat(script.log()).containsExactly("start#1", "stop#1");
        });
    }

    @Test
    void aStartingActorStopsAfterItsStartHook() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var third = sim.system().actor("third", PuppetRef.spec(new Script()));
            script.onStart = ctx -> quietly(() -> third.ask(new Puppet.Defer((_, _) -> {}), SECOND));
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            puppet.send(new Puppet.Note("never"));
            sim.advance(Duration.ofMillis(500));
            sim.system().stop(puppet);
            sim.advance(Duration.ofMinutes(1));
            assertThat(script.log()).containsExactly("start#1", "stop#1");
        });
    }

    @Test
    void anActorThatStopsItselfAndThenThrowsIsStoppedAndFailsTheAsk() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            var thrown = catchThrowable(() -> puppet.ask(new Puppet.Act(ctx -> {
                ctx.stop();
                throw new IllegalStateException("x");
            })));
            assertThat(thrown).hasRootCauseMessage("x");
            sim.runUntilIdle();
            assertThat(script.instances()).isEqualTo(1);
            assertThat(catchThrowable(() -> puppet.ask(new Puppet.Note("n"))))
                    .isInstanceOf(ActorStoppedException.class);
        });
    }

    @Test
    void closeStopsEachActorOnceAndChildrenFirst() {
        Simulations.forEachSeed(sim -> {
            var order = new ArrayList<String>();
            sim.system().actor("one", PuppetRef.spec(named("one", order, 1)));
            sim.system().actor("two", PuppetRef.spec(named("two", order, 1)));
            sim.runUntilIdle();
            sim.system().close();
            assertThat(order).containsExactlyInAnyOrder("one", "one.1", "one.2", "two", "two.1", "two.2");
            assertThat(order.indexOf("one")).isGreaterThan(order.indexOf("one.1"));
            sim.system().close();
            assertThat(order).hasSize(6);
        });
    }

    @Test
    void closeDrainsEarlierMessagesAndTheMessagesTheyCause() {
        Simulations.forEachSeed(sim -> {
            var events = new Recorder(sim.system());
            var script = new Script();
            var last = sim.system().actor("last", PuppetRef.spec(script));
            var first = sim.system().actor("first", PuppetRef.spec(new Script()));
            for (int i = 0; i < 100; i++) {
                int number = i;
                first.send(new Puppet.Act(ctx -> ctx.actor("child", PuppetRef.spec(new Script()))
                        .send(new Puppet.Act(child -> last.send(new Puppet.Note("note " + number))))));
            }
            sim.system().close();
            assertThat(script.log()).hasSize(102).contains("note 0", "note 99").endsWith("stop#1");
            assertThat(events.deadLetters()).isEmpty();
        });
    }

    @Test
    void closeStopsAnActorThatIsNeverIdle() {
        Simulations.forEachSeed(sim -> {
            var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
            puppet.send(new Puppet.Act(StopTest::sendAgain));
            sim.system().close();
            assertThat(catchThrowable(() -> puppet.ask(new Puppet.Note("n"))))
                    .isInstanceOf(ActorStoppedException.class);
        });
    }

    private static void sendAgain(PuppetContext ctx) {
        ctx.self().send(new Puppet.Act(StopTest::sendAgain));
    }

    @Test
    void aClosedSystemRejectsSpawnsAndDeadLettersMessages() {
        Simulations.forEachSeed(sim -> {
            var events = new Recorder(sim.system());
            var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
            sim.system().close();
            for (Runnable spawn : List.<Runnable>of(
                    () -> sim.system().actor("other", PuppetRef.spec(new Script())),
                    () -> sim.system().actor(PuppetRef.spec(new Script())))) {
                assertThatThrownBy(spawn::run)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining(sim.system().name())
                        .hasMessageContaining("closed");
            }
            puppet.send(new Puppet.Note("n"));
            assertThat(catchThrowable(() -> puppet.ask(new Puppet.Note("n"))))
                    .isInstanceOf(ActorStoppedException.class);
            sim.system().stop(puppet);
            sim.runUntilIdle();
            assertThat(events.deadLetters()).hasSize(1);
        });
    }

    @Test
    void closeInterruptsHandlersThatWaitForMoreThanTenSeconds() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var other = sim.system().actor("other", PuppetRef.spec(new Script()));
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            puppet.send(new Puppet.Act(ctx -> {
                var thrown = catchThrowable(() -> other.ask(new Puppet.Defer((_, _) -> {}), Duration.ofHours(1)));
                script.note(thrown.getClass().getSimpleName());
            }));
            sim.runUntilIdle();
            var begin = sim.now();
            sim.system().close();
            assertThat(sim.now().minus(begin)).isEqualTo(Duration.ofSeconds(10));
            assertThat(script.log()).containsExactly("start#1", "AskInterruptedException", "stop#1");
        });
    }

    @Test
    void closeAbandonsActorsThatAreStillRunningFiveSecondsLater() {
        Simulation.run(1, sim -> {
            sim.system().actor("stubborn", PuppetRef.spec(new Script())).send(new Puppet.Act(ctx -> {
                // The child keeps running until its parent stops.
                var child = ctx.actor("child", PuppetRef.spec(new Script()));
                for (int i = 0; i < 10; i++) {
                    quietly(() -> child.ask(new Puppet.Defer((_, _) -> {}), Duration.ofHours(1)));
                    Thread.interrupted();
                }
            }));
            sim.runUntilIdle();
            var begin = sim.now();
            var log = logOf(() -> sim.system().close());
            assertThat(sim.now().minus(begin)).isEqualTo(Duration.ofSeconds(15));
            assertThat(log).hasSize(2);
            assertThat(log.getFirst())
                    .startsWith("WARN")
                    .contains("interrupting")
                    .contains("Puppet(/stubborn)");
            assertThat(log.getLast())
                    .startsWith("ERROR")
                    .contains("still running")
                    .contains("Puppet(/stubborn)");
        });
    }

    @Test
    void anActorThatClosesTheSystemDoesNotWaitForItself() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            var begin = sim.now();
            puppet.ask(new Puppet.Act(ctx -> {
                ctx.system().close();
                script.note("closing");
            }));
            sim.runUntilIdle();
            assertThat(script.log()).containsExactly("start#1", "closing", "stop#1");
            assertThat(sim.now()).isEqualTo(begin);
        });
    }

    @Test
    void aSecondCloseAlsoWaitsForTheShutdown() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var third = sim.system().actor("third", PuppetRef.spec(new Script()));
            script.onStop = ctx -> quietly(() -> third.ask(new Puppet.Defer((_, _) -> {}), SECOND));
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            puppet.ask(new Puppet.Act(ctx -> ctx.system().close()));
            sim.system().close();
            assertThat(catchThrowable(() -> puppet.ask(new Puppet.Note("n"))))
                    .isInstanceOf(ActorStoppedException.class);
            assertThat(script.log()).contains("stop#1");
        });
    }

    @Test
    void threadsEndWithTheSystem() throws InterruptedException {
        var system = PatientSystem.builder().name("threads-end").build();
        system.actor("puppet", PuppetRef.spec(new Script())).ask(new Puppet.Note("n"));
        system.close();
        for (int i = 0; i < 100 && threads() > 0; i++) {
            Thread.sleep(20);
        }
        assertThat(threads()).isZero();
    }

    /** Returns the lines that the runtime logs during the action, with their levels. */
    private static List<String> logOf(Runnable action) {
        return CapturedLog.during(Level.WARN, "dev.casty.runtime.system", action).events().stream()
                .map(event -> event.getLevel() + " " + event.getFormattedMessage())
                .toList();
    }

    private static long threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("threads-end"))
                .count();
    }

    /** Returns a script that records its stop, and spawns a binary tree of children of the given depth. */
    private static Script named(String name, List<String> order, int depth) {
        var script = new Script();
        script.onStop = ctx -> order.add(name);
        if (depth > 0) {
            script.onStart = ctx -> {
                for (int i = 1; i <= 2; i++) {
                    ctx.actor("" + i, PuppetRef.spec(named(name + "." + i, order, depth - 1)));
                }
            };
        }
        return script;
    }

    private static Puppet.Act failing() {
        return new Puppet.Act(ctx -> {
            throw new IllegalStateException("x");
        });
    }
}
