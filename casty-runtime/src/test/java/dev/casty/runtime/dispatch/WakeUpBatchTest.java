package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WakeUpBatchTest {
    private final WakeUpBatch batch = new WakeUpBatch();
    private final List<String> log = new ArrayList<>();

    private void wake(String name) {
        WakeUpBatch.wake(() -> log.add(name));
    }

    @Test
    void wakeUpsAreDeferredUntilTheBatchEnds() {
        batch.run(() -> {
            wake("first");
            wake("second");
            log.add("delivered");
        });

        assertThat(log).containsExactly("delivered", "first", "second");
    }

    @Test
    void aWakeUpOutsideABatchRunsImmediately() {
        batch.run(() -> {});
        wake("first");

        assertThat(log).containsExactly("first");
    }

    @Test
    void flushingRunsTheWakeUpsDeferredSoFar() {
        batch.run(() -> {
            wake("first");
            WakeUpBatch.flushCurrent();
            log.add("delivered");
        });

        assertThat(log).containsExactly("first", "delivered");
    }

    @Test
    void aWakeUpMayAddFurtherWakeUps() {
        batch.run(() -> {
            WakeUpBatch.wake(() -> {
                log.add("first");
                wake("third");
            });
            wake("second");
            WakeUpBatch.flushCurrent();
            log.add("delivered");
        });

        assertThat(log).containsExactly("first", "second", "third", "delivered");
    }

    @Test
    void aBatchThatThrowsStillRunsItsWakeUps() {
        assertThatThrownBy(() -> batch.run(() -> {
                    wake("first");
                    throw new IllegalStateException("thrown on purpose");
                }))
                .hasMessage("thrown on purpose");

        assertThat(log).containsExactly("first");
        wake("second");
        assertThat(log).containsExactly("first", "second");
    }

    @Test
    void tasksSubmittedInABatchRunAfterItEnds() throws InterruptedException {
        var pool = new WorkerPool("burst", 1);
        var ran = new CountDownLatch(1);
        try {
            batch.run(() -> {
                pool.execute(ran::countDown);
                assertThat(await(ran, 20)).isFalse();
            });
            assertThat(await(ran, 10_000)).isTrue();
        } finally {
            pool.shutdown();
        }
    }

    private static boolean await(CountDownLatch latch, long millis) {
        try {
            return latch.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
