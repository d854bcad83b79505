package dev.casty.tests.context;

import static dev.casty.tests.puppet.StoredPuppet.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Cancellable;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.StoredPuppet;
import dev.casty.tests.puppet.StoredPuppetContext;
import dev.casty.tests.puppet.StoredPuppetRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that canceling a timer, a reminder or a watch reaches its message in the stash. */
class CancelingStashedTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<String> handled = new ArrayList<>();
    private boolean isOpen;
    private Cancellable timer = () -> {};
    private Consumer<StoredPuppetContext> unwatch = ctx -> {};

    /** The ways to schedule a message and cancel it. */
    private enum Source {
        TIMER,
        TICK,
        RECEIVE_TIMEOUT,
        REMINDER,
        REPEATING_REMINDER,
        REPLACED_REMINDER,
        WATCH
    }

    @ParameterizedTest
    @EnumSource
    void aStashedMessageIsNotHandledOnceCanceled(Source source) {
        withStashed(source, (sim, puppet) -> {
            puppet.ask(run(ctx -> {
                cancel(source, ctx);
                ctx.unstashAll();
            }));
            sim.advance(MINUTE);
            assertThat(handled).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void norIsAnUnstashedOne(Source source) {
        withStashed(source, (sim, puppet) -> {
            puppet.ask(run(ctx -> {
                ctx.unstashAll();
                cancel(source, ctx);
            }));
            sim.advance(MINUTE);
            assertThat(handled).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aCanceledMessageFreesItsPlaceInTheStash(Source source) {
        withStashed(source, (sim, puppet) -> {
            puppet.ask(run(ctx -> cancel(source, ctx)));
            isOpen = false;
            puppet.send(stashing("first"));
            puppet.send(stashing("second"));
            puppet.ask(run(ctx -> {
                isOpen = true;
                ctx.unstashAll();
            }));
            sim.runUntilIdle();
            assertThat(handled).containsExactly("first", "second");
        });
    }

    @ParameterizedTest
    @EnumSource
    void unstashingOneMessageSkipsACanceledOne(Source source) {
        withStashed(source, (sim, puppet) -> {
            isOpen = false;
            puppet.send(stashing("next"));
            puppet.ask(run(ctx -> {
                isOpen = true;
                cancel(source, ctx);
                ctx.unstash();
            }));
            sim.runUntilIdle();
            assertThat(handled).containsExactly("next");
        });
    }

    @ParameterizedTest
    @EnumSource
    void theNextMessageReplacesOneThatIsCanceledAfterItWasUnstashed(Source source) {
        withStashed(source, (sim, puppet) -> {
            isOpen = false;
            puppet.send(stashing("next"));
            puppet.ask(run(ctx -> {
                isOpen = true;
                ctx.unstash();
                cancel(source, ctx);
            }));
            sim.runUntilIdle();
            assertThat(handled).containsExactly("next");
        });
    }

    @Test
    void aMessageThatIsStashedAfterItsTimerWasCanceledIsKept() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var puppet = sim.actor("puppet", StoredPuppetRef.spec());
            var cancelsAndStashes = run(ctx -> {
                timer.cancel();
                handleOrStash("due", ctx);
            });
            puppet.ask(run(ctx -> timer = ctx.schedule(SECOND, cancelsAndStashes)));
            sim.advance(MINUTE);

            puppet.ask(run(this::open));
            sim.runUntilIdle();

            assertThat(handled).containsExactly("due");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"TIMER", "REMINDER"})
    void aMessageThatBecomesDueIsStashedBehindOlderOnes(Source source) {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var puppet = sim.actor("puppet", StoredPuppetRef.spec());
            puppet.ask(run(ctx -> start(source, ctx)));
            puppet.send(stashing("older"));
            sim.advance(MINUTE);

            puppet.ask(run(this::open));
            sim.runUntilIdle();

            assertThat(handled).containsExactly("older", "due");
        });
    }

    @Test
    void aStashedNotificationSurvivesARestart() {
        withStashed(Source.WATCH, (sim, puppet) -> {
            puppet.send(run(ctx -> {
                throw new IllegalStateException("jammed");
            }));
            sim.advance(MINUTE);
            assertThat(handled).containsExactly("due");
        });
    }

    @Test
    void aCanceledReminderStaysCanceledAfterACrash() {
        withStashed(Source.REMINDER, (sim, puppet) -> {
            puppet.ask(run(ctx -> ctx.cancelReminder("due")));
            sim.crash();
            sim.restart();
            sim.actor("puppet", StoredPuppetRef.spec()).ask(run(StoredPuppetContext::unstashAll));
            sim.advance(MINUTE);
            assertThat(handled).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"REMINDER", "WATCH"})
    void aCancellationThatIsRolledBackKeepsTheMessage(Source source) {
        withStashed(source, (sim, puppet) -> {
            puppet.send(run(ctx -> {
                cancel(source, ctx);
                ctx.unstash();
                throw new IllegalStateException("rolled back");
            }));
            sim.advance(MINUTE);
            assertThat(handled).containsExactly("due");
        });
    }

    @Test
    void stashingATickDoesNotRestoreTheSeriesThatItsHandlerHasCanceled() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var puppet = sim.actor("puppet", StoredPuppetRef.spec());
            puppet.ask(run(ctx -> ctx.remindEvery("due", SECOND, run(tick -> {
                handled.add("tick");
                tick.cancelReminder("due");
                tick.stash();
            }))));
            sim.advance(MINUTE);
            puppet.ask(run(StoredPuppetContext::unstashAll));
            sim.advance(MINUTE);
            assertThat(handled).containsExactly("tick");
        });
    }

    /** Runs a test once the source's message is in a stash with two places. Later messages are not stashed. */
    private void withStashed(Source source, BiConsumer<Simulation, StoredPuppetRef> test) {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var puppet = sim.actor("puppet", StoredPuppetRef.spec().stashCapacity(2));
            puppet.ask(run(ctx -> start(source, ctx)));
            sim.advance(Duration.ofMillis(1_500));
            isOpen = true;
            test.accept(sim, puppet);
        });
    }

    private void start(Source source, StoredPuppetContext ctx) {
        var message = stashing("due");
        switch (source) {
            case TIMER -> timer = ctx.schedule(SECOND, message);
            case TICK -> timer = ctx.tick(SECOND, message);
            case RECEIVE_TIMEOUT -> ctx.receiveTimeout(SECOND, message);
            case REMINDER, REPLACED_REMINDER -> ctx.remind("due", SECOND, message);
            case REPEATING_REMINDER -> ctx.remindEvery("due", SECOND, message);
            case WATCH -> {
                var child = ctx.actor("child", StoredPuppetRef.spec());
                ctx.watch(child, message);
                ctx.stop(child);
                unwatch = later -> later.unwatch(child);
            }
        }
    }

    private void cancel(Source source, StoredPuppetContext ctx) {
        switch (source) {
            case TIMER, TICK -> timer.cancel();
            case RECEIVE_TIMEOUT -> ctx.cancelReceiveTimeout();
            case REMINDER, REPEATING_REMINDER -> ctx.cancelReminder("due");
            case REPLACED_REMINDER -> ctx.remind("due", Duration.ofDays(1), stashing("replacement"));
            case WATCH -> unwatch.accept(ctx);
        }
    }

    private void open(StoredPuppetContext ctx) {
        isOpen = true;
        ctx.unstashAll();
    }

    private StoredPuppet.Run stashing(String name) {
        return run(ctx -> handleOrStash(name, ctx));
    }

    private void handleOrStash(String name, StoredPuppetContext ctx) {
        if (isOpen) {
            handled.add(name);
        } else {
            ctx.stash();
        }
    }
}
