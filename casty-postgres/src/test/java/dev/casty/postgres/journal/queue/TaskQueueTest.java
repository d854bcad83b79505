package dev.casty.postgres.journal.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TaskQueueTest {
    private record Sized(long bytes) implements QueuedTask {}

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final TaskQueue<QueuedTask> queue = new TaskQueue<>(10, 10);

    private Thread waitingFor(int size) {
        var thread = Thread.ofPlatform()
                .daemon()
                .start(() -> queue.awaitSize(size, Duration.ofDays(1).toNanos()));
        await().atMost(LIMIT).until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        return thread;
    }

    @Test
    void theTaskThatReachesTheAwaitedSizeEndsTheWait() throws InterruptedException {
        queue.submit(new Sized(1));
        var waiter = waitingFor(2);

        queue.submit(new Sized(1));

        assertThat(waiter.join(LIMIT)).isTrue();
    }

    @Test
    void closingEndsTheWaitForASize() throws InterruptedException {
        var waiter = waitingFor(2);

        queue.close();

        assertThat(waiter.join(LIMIT)).isTrue();
    }
}
