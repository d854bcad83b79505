package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BurstTest {
    private final Burst burst = new Burst();
    private final List<String> said = new ArrayList<>();

    private void wake(String who) {
        Burst.wake(() -> said.add(who));
    }

    @Test
    void wakeUpsAreDeferredUntilTheBatchEnds() {
        burst.run(() -> {
            wake("first");
            wake("second");
            said.add("delivered");
        });

        assertThat(said).containsExactly("delivered", "first", "second");
    }

    @Test
    void aWakeUpOutsideABatchRunsImmediately() {
        burst.run(() -> {});
        wake("first");

        assertThat(said).containsExactly("first");
    }

    @Test
    void flushingRunsTheWakeUpsDeferredSoFar() {
        burst.run(() -> {
            wake("first");
            Burst.wakeNow();
            said.add("delivered");
        });

        assertThat(said).containsExactly("first", "delivered");
    }

    @Test
    void aWakeUpMayAddFurtherWakeUps() {
        burst.run(() -> {
            Burst.wake(() -> {
                said.add("first");
                wake("third");
            });
            wake("second");
            Burst.wakeNow();
            said.add("delivered");
        });

        assertThat(said).containsExactly("first", "second", "third", "delivered");
    }

    @Test
    void aBatchThatThrowsStillRunsItsWakeUps() {
        assertThatThrownBy(() -> burst.run(() -> {
                    wake("first");
                    throw new IllegalStateException("thrown on purpose");
                }))
                .hasMessage("thrown on purpose");

        assertThat(said).containsExactly("first");
        wake("second");
        assertThat(said).containsExactly("first", "second");
    }

    @Test
    void tasksSubmittedInABatchRunAfterItEnds() throws InterruptedException {
        var pool = new WorkerPool("burst", 1);
        var ran = new CountDownLatch(1);
        try {
            burst.run(() -> {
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
