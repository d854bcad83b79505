package dev.casty.tests.stopping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Mailbox;
import dev.casty.SystemEvent;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.depth.Depth;
import dev.casty.tests.patience.PatientSystem;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * Tests messages that race with an actor's stop. Uses real threads, because the sender and the stopping actor must be
 * able to miss each other's writes.
 */
class StopRaceTest {
    private static final int ROUNDS = Depth.scaled(1_000);
    private static final int SENDERS = 3;
    private static final int MESSAGES = 200;

    @Actor
    static final class Counter {
        record Count() {}

        record Stop() {}

        final LongAdder handled;

        Counter(LongAdder handled) {
            this.handled = handled;
        }

        @On
        void count(Count msg) {
            handled.increment();
        }

        @On
        void stop(Stop msg, StopRaceTest_CounterContext ctx) {
            ctx.stop();
        }
    }

    @Test
    void aMessageThatRacesWithAStopIsHandledOrDeadLettered() throws InterruptedException {
        var handled = new LongAdder();
        var dead = new LongAdder();
        try (var system = PatientSystem.create()) {
            system.events().subscribe(SystemEvent.DeadLetter.class, letter -> dead.increment());
            for (int round = 0; round < ROUNDS; round++) {
                // The bound is never reached, but its lock makes senders pause between their check and their enqueue.
                var counter = system.actor(StopRaceTest_CounterRef.spec(handled)
                        .mailbox(
                                round % 2 == 0
                                        ? Mailbox.unbounded()
                                        : Mailbox.bounded(SENDERS * MESSAGES * 2, Mailbox.WhenFull.FAIL)));
                var senders = new Thread[SENDERS];
                for (int i = 0; i < SENDERS; i++) {
                    boolean stops = i == 0;
                    senders[i] = Thread.ofPlatform().start(() -> {
                        for (int n = 0; n < MESSAGES; n++) {
                            counter.send(new Counter.Count());
                            if (stops && n == MESSAGES / 4) {
                                counter.send(new Counter.Stop());
                            }
                        }
                    });
                }
                for (var sender : senders) {
                    sender.join();
                }
                // Slow subscribers lose events, so wait for this one to catch up.
                long all = (long) (round + 1) * SENDERS * MESSAGES;
                Awaitility.await()
                        .pollInterval(Duration.ofMillis(1))
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> handled.sum() + dead.sum() == all);
            }
        }
        assertThat(handled.sum() + dead.sum()).isEqualTo((long) ROUNDS * SENDERS * MESSAGES);
    }
}
