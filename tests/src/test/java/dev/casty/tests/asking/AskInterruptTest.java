package dev.casty.tests.asking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.AskInterruptedException;
import dev.casty.tests.patience.PatientSystem;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests interrupts of real threads that are waiting for a reply. */
@Timeout(600)
class AskInterruptTest {
    private static final Puppet.Defer NEVER = new Puppet.Defer((ctx, replyTo) -> {});
    private static final int ROUNDS = 3_000;

    private final ActorSystem system = PatientSystem.create();
    private final PuppetRef asked = system.actor("asked", PuppetRef.spec(new Script()));
    private final PuppetRef asker = system.actor("asker", PuppetRef.spec(new Script()));

    /** The outcome of an ask, and whether its thread's interrupt flag was set afterwards. */
    private record Outcome(Object reply, Throwable failure, boolean interrupted) {
        static Outcome of(Callable<Object> ask) {
            var reply = new AtomicReference<Object>();
            var failure = catchThrowable(() -> reply.set(ask.call()));
            return new Outcome(reply.get(), failure, Thread.currentThread().isInterrupted());
        }

        void isInterrupted() {
            assertThat(failure).isInstanceOf(AskInterruptedException.class).hasMessageContaining("/asked");
            assertThat(interrupted).isTrue();
        }
    }

    @AfterEach
    void close() {
        Thread.interrupted();
        system.close();
    }

    // ---- interrupted before the ask

    @Test
    void onAPlatformThreadAPendingInterruptEndsTheAskAndKeepsTheFlag() {
        Thread.currentThread().interrupt();

        Outcome.of(() -> asked.ask(NEVER)).isInterrupted();
    }

    @Test
    void inAHandlerAPendingInterruptEndsTheAskAndKeepsTheFlag() {
        Object end = asker.ask(new Puppet.Compute(ctx -> {
            Thread.currentThread().interrupt();
            return Outcome.of(() -> asked.ask(NEVER));
        }));

        ((Outcome) end).isInterrupted();
    }

    // ---- interrupted while waiting

    @Test
    void onAPlatformThreadAnInterruptEndsTheWaitAndKeepsTheFlag() throws Exception {
        var task = new FutureTask<>(() -> Outcome.of(() -> asked.ask(NEVER)));
        var thread = Thread.ofPlatform().start(task);
        interruptWhileItWaits(thread);

        task.get(1, TimeUnit.MINUTES).isInterrupted();
    }

    @Test
    void onAVirtualThreadAnInterruptEndsTheWaitAndKeepsTheFlag() throws Exception {
        var task = new FutureTask<>(() -> Outcome.of(() -> asked.ask(NEVER)));
        var thread = Thread.ofVirtual().start(task);
        interruptWhileItWaits(thread);

        task.get(1, TimeUnit.MINUTES).isInterrupted();
    }

    @Test
    void inAHandlerAnInterruptEndsTheWaitAndKeepsTheFlagAndTheActorContinues() throws Exception {
        var handling = new AtomicReference<Thread>();
        var end = asker.askAsync(new Puppet.Compute(ctx -> {
            handling.set(Thread.currentThread());
            return Outcome.of(() -> asked.ask(NEVER));
        }));
        await().atMost(Duration.ofMinutes(1)).until(() -> handling.get() != null);
        interruptWhileItWaits(handling.get());

        ((Outcome) end.get(1, TimeUnit.MINUTES)).isInterrupted();
        Object flagAfterwards =
                asker.ask(new Puppet.Compute(ctx -> Thread.currentThread().isInterrupted()));
        assertThat(flagAfterwards).isEqualTo(false);
    }

    private static void interruptWhileItWaits(Thread thread) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(1))
                .until(() ->
                        thread.getState() == Thread.State.TIMED_WAITING || thread.getState() == Thread.State.WAITING);
        thread.interrupt();
    }

    // ---- an interrupt that races with the reply

    @Test
    void onAPlatformThreadEveryAskEndsWithItsOwnReplyOrTheInterrupt() {
        try (var interrupter = new Interrupter(Thread.currentThread())) {
            askRepeatedly(interrupter);
        }
    }

    @Test
    void inAHandlerEveryAskEndsWithItsOwnReplyOrTheInterrupt() {
        asker.ask(
                new Puppet.Act(ctx -> {
                    try (var interrupter = new Interrupter(Thread.currentThread())) {
                        askRepeatedly(interrupter);
                    }
                }),
                Duration.ofSeconds(50));
    }

    private void askRepeatedly(Interrupter interrupter) {
        interrupter.start();
        for (int round = 0; round < ROUNDS; round++) {
            int number = round;
            var end = Outcome.of(() -> asked.ask(new Puppet.Compute(ctx -> number)));
            if (end.failure() == null) {
                assertThat(end.reply()).isEqualTo(number);
            } else {
                end.isInterrupted();
            }
            Thread.interrupted();
        }
    }

    @Test
    void aReplyThatPrecedesTheInterruptWinsAndTheFlagIsKept() {
        var asking = Thread.currentThread();
        for (int round = 0; round < ROUNDS; round++) {
            var reply = "reply " + round;
            var end = Outcome.of(() -> asked.ask(new Puppet.Defer((ctx, replyTo) -> {
                replyTo.send(reply);
                asking.interrupt();
            })));

            assertThat(end.failure()).isNull();
            assertThat(end.reply()).isEqualTo(reply);
            // The interrupt arrives by the end of the handler. Consume it so that it can't affect the next ask.
            while (!Thread.interrupted()) {
                Thread.onSpinWait();
            }
        }
    }

    /** Interrupts a thread repeatedly. */
    private static final class Interrupter implements AutoCloseable {
        private final AtomicBoolean over = new AtomicBoolean();
        private final Thread thread;

        Interrupter(Thread victim) {
            thread = Thread.ofPlatform().unstarted(() -> {
                while (!over.get()) {
                    LockSupport.parkNanos(20_000);
                    victim.interrupt();
                }
            });
        }

        void start() {
            thread.start();
        }

        @Override
        public void close() {
            over.set(true);
            boolean ended = false;
            while (!ended) {
                try {
                    thread.join();
                    ended = true;
                } catch (InterruptedException _) {
                    // One of the last interrupts; keep waiting.
                }
            }
            Thread.interrupted();
        }
    }
}
