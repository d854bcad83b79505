package dev.casty.runtime.actor.mailbox;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Test;

/**
 * Model-checks producers racing with a consumer that becomes idle: exactly one of them must wake the queue and take
 * over as its consumer. Public because Lincheck instantiates it.
 */
@Slow
public class LinkedQueueIdleModelTest {
    private final PlainQueue queue = new PlainQueue();
    /** The number of pending wake-ups: 0 while the consumer is idle or running, and 1 otherwise. */
    private final AtomicInteger wakeUps = new AtomicInteger(1);

    private final AtomicInteger pushed = new AtomicInteger();
    private volatile boolean consuming;
    private int consumed;

    @Operation
    public void push() {
        if (queue.push(pushed.incrementAndGet())) {
            recordWakeUp();
        }
    }

    @Operation
    public void tryWake() {
        if (queue.tryWake()) {
            recordWakeUp();
        }
    }

    /** Runs a turn of one message, if a wake-up is pending. */
    @Operation
    public void consume() {
        if (!wakeUps.compareAndSet(1, 0)) {
            return;
        }
        check(!consuming, "two consumers at a time");
        consuming = true;
        check(!queue.isIdle(), "the queue is still idle after a wake-up");
        var message = queue.peek();
        if (message != null) {
            check(queue.currentElement() == message && queue.peek() == message, "the current message has changed");
            queue.remove();
            consumed++;
        }
        consuming = false;
        if (!queue.tryIdle()) {
            recordWakeUp();
        }
    }

    private void recordWakeUp() {
        check(wakeUps.incrementAndGet() == 1, "two producers woke the queue");
    }

    @Validate
    public void anIdleQueueHoldsNoMessages() {
        while (wakeUps.get() > 0) {
            consume();
        }
        check(queue.isIdle(), "the queue is awake, but no wake-up is pending");
        check(queue.isEmpty(), "an idle queue contains messages");
        check(consumed == pushed.get(), "messages were lost or duplicated");
    }

    private static void check(boolean condition, String message) {
        if (!condition) {
            throw new IllegalStateException(message);
        }
    }

    @Test
    void exactlyOneProducerWakesAnIdleQueueAndNoMessageIsLost() {
        new ModelCheckingOptions()
                .iterations(5)
                .invocationsPerIteration(Depth.scaled(300))
                .threads(3)
                .actorsPerThread(3)
                .actorsBefore(1)
                .actorsAfter(0)
                .check(LinkedQueueIdleModelTest.class);
    }
}
