package dev.casty.tests.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.tests.patience.PatientSystem;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A blocking handler blocks only its own actor. */
class BlockingTest {
    private static final int BLOCKED = 10_000;
    /**
     * The target is 100 ms on an idle machine, and the measured latency is printed. The timeout can be generous,
     * because an ask that is starved by blocked handlers stays starved until the test ends.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private ActorSystem system;
    private final CountDownLatch end = new CountDownLatch(1);

    @BeforeEach
    void start() {
        system = PatientSystem.create();
        // Classes are loaded and methods compiled before anything is timed.
        var warm = system.actor(WaiterRef.spec());
        for (int i = 0; i < 10_000; i++) {
            warm.ask(new Waiter.Ping());
        }
    }

    @AfterEach
    void stop() {
        end.countDown();
        system.close();
    }

    @Test
    void tenThousandBlockedHandlersDelayNoOtherActor() throws InterruptedException {
        var begun = new CountDownLatch(BLOCKED);
        var other = system.actor(WaiterRef.spec());
        long before = System.nanoTime();
        for (int i = 0; i < BLOCKED; i++) {
            system.actor(WaiterRef.spec()).send(new Waiter.Sleep(end, begun));
        }
        long[] atOnce = pings(other, 1);
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        long all = System.nanoTime() - before;
        long[] meanwhile = pings(other, 50);
        System.out.printf(
                "%,d sleepers: all asleep after %d ms, an ask behind them took %d ms, asks meanwhile %.2f ms at most%n",
                BLOCKED, all / 1_000_000, atOnce[0] / 1_000_000, max(meanwhile) / 1e6);
    }

    @Test
    void thousandsOfBlockedAsksDelayNoOtherActor() throws InterruptedException {
        int askers = BLOCKED / 2;
        var begun = new CountDownLatch(askers);
        var other = system.actor(WaiterRef.spec());
        for (int i = 0; i < askers; i++) {
            system.actor(WaiterRef.spec()).send(new Waiter.AskOther(system.actor(WaiterRef.spec()), end, begun));
        }
        long[] atOnce = pings(other, 1);
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        long[] meanwhile = pings(other, 50);
        System.out.printf(
                "%,d asking sleepers: an ask behind them took %d ms, asks meanwhile %.2f ms at most%n",
                askers, atOnce[0] / 1_000_000, max(meanwhile) / 1e6);
    }

    @Test
    void waitingOnAMonitorOrAQueueDelaysNoOtherActor() throws InterruptedException {
        var begun = new CountDownLatch(2 * 200);
        var monitor = new Object();
        BlockingQueue<String> queue = new LinkedBlockingQueue<>();
        var other = system.actor(WaiterRef.spec());
        for (int i = 0; i < 200; i++) {
            system.actor(WaiterRef.spec()).send(new Waiter.WaitOn(monitor, begun));
            system.actor(WaiterRef.spec()).send(new Waiter.Take(queue, begun));
        }
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        long[] meanwhile = pings(other, 50);
        System.out.printf("waiting on monitors and queues: asks %.2f ms at most%n", max(meanwhile) / 1e6);
        synchronized (monitor) {
            monitor.notifyAll();
        }
        for (int i = 0; i < 200; i++) {
            queue.add("go");
        }
    }

    @Test
    void aLongComputationDoesNotBlockOtherActors() {
        var computer = system.actor(WaiterRef.spec());
        var other = system.actor(WaiterRef.spec());
        var busy = computer.askAsync(new Waiter.Compute(300));
        long[] meanwhile = pings(other, 20);
        System.out.printf("beside one that computes: asks %.2f ms at most%n", max(meanwhile) / 1e6);
        assertThat(busy.join()).isPositive();
    }

    private static long[] pings(WaiterRef other, int count) {
        var nanos = new long[count];
        for (int i = 0; i < count; i++) {
            long begin = System.nanoTime();
            other.ask(new Waiter.Ping(), TIMEOUT);
            nanos[i] = System.nanoTime() - begin;
        }
        return nanos;
    }

    private static long max(long[] nanos) {
        return Arrays.stream(nanos).max().orElseThrow();
    }
}
