package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Callbacks that one task submits together, such as those for the replies of one actor's turn. */
@Timeout(600)
class CallbackBatchTest {
    private final WorkerPool pool = new WorkerPool("callbacks", 2);
    private final LinkedBlockingQueue<Integer> ran = new LinkedBlockingQueue<>();

    @AfterEach
    void end() {
        pool.shutdown();
    }

    private void callTogether(Runnable... callbacks) {
        pool.execute(() -> List.of(callbacks).forEach(pool::executeCallback));
    }

    private void assertRan(int... numbers) throws InterruptedException {
        for (int number : numbers) {
            assertThat(ran.poll(1, TimeUnit.MINUTES)).isEqualTo(number);
        }
    }

    @Test
    void everyCallbackRunsOnceAcrossSeveralBatches() throws InterruptedException {
        var numbers =
                IntStream.range(0, 3 * CallbackBatch.LARGE_CAPACITY).boxed().toList();

        callTogether(numbers.stream().<Runnable>map(each -> () -> ran.add(each)).toArray(Runnable[]::new));

        var seen = new ArrayList<Integer>();
        while (seen.size() < numbers.size()) {
            seen.add(ran.poll(1, TimeUnit.MINUTES));
        }
        assertThat(seen).containsExactlyInAnyOrderElementsOf(numbers);
    }

    @Test
    void aBlockedCallbackDoesNotDelayTheOthers() throws InterruptedException {
        var second = new CountDownLatch(1);

        callTogether(
                () -> {
                    awaitQuietly(second);
                    ran.add(1);
                },
                () -> {
                    ran.add(2);
                    second.countDown();
                });

        assertRan(2, 1);
    }

    @Test
    void aComputingCallbackDoesNotDelayTheOthers() throws InterruptedException {
        var second = new CountDownLatch(1);

        callTogether(
                () -> {
                    while (second.getCount() > 0) {
                        Thread.onSpinWait();
                    }
                    ran.add(1);
                },
                () -> {
                    ran.add(2);
                    second.countDown();
                });

        assertRan(2, 1);
    }

    @Test
    void aCallbackThatThrowsOrInterruptsItsThreadDoesNotAffectTheOthers() throws InterruptedException {
        callTogether(
                () -> {
                    throw new IllegalStateException("expected by " + getClass().getSimpleName());
                },
                () -> Thread.currentThread().interrupt(),
                () -> ran.add(Thread.currentThread().isInterrupted() ? 1 : 0));

        assertRan(0);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
