package dev.casty.runtime.actor.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.Depth;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class LinkedQueueTest {
    private static final int PRODUCERS = 4;
    private static final int PER_PRODUCER = Depth.scaled(100_000);

    private final PlainQueue queue = new PlainQueue();

    private record Numbered(int producer, int number) {}

    @Test
    void messagesAreDequeuedInFifoOrder() {
        queue.push("a");
        queue.push("b");

        assertThat(queue.poll()).isEqualTo("a");
        queue.push("c");
        assertThat(queue.poll()).isEqualTo("b");
        assertThat(queue.poll()).isEqualTo("c");
        assertThat(queue.poll()).isNull();
    }

    @Test
    void theQueueIsEmptyBeforeAPushAndAfterThePoll() {
        assertThat(queue.isEmpty()).isTrue();
        queue.push("a");
        assertThat(queue.isEmpty()).isFalse();
        queue.poll();
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void theCountIsCappedAtItsLimit() {
        for (int i = 0; i < 5; i++) {
            queue.push(i);
        }
        queue.poll();

        assertThat(queue.count(10)).isEqualTo(4);
        assertThat(queue.count(3)).isEqualTo(3);
        assertThat(queue.count(0)).isZero();
    }

    @Test
    void theCurrentMessageStaysUntilItIsRemoved() {
        queue.push("a");
        queue.push("b");
        assertThat(queue.peek()).isEqualTo("a");

        assertThat(queue.peek()).isEqualTo("a");
        assertThat(queue.currentElement()).isEqualTo("a");
        assertThat(queue.count(10)).isEqualTo(2);
        assertThat(queue.isEmpty()).isFalse();
        queue.remove();
        assertThat(queue.currentElement()).isNull();
        assertThat(queue.count(10)).isOne();
        assertThat(queue.peek()).isEqualTo("b");
    }

    @Test
    void removingTwiceRemovesOne() {
        queue.push("a");
        queue.push("b");
        queue.peek();

        queue.remove();
        queue.remove();

        assertThat(queue.poll()).isEqualTo("b");
    }

    // ---- envelopes

    private static final class TestEnvelope extends Envelope {
        @Override
        public Object message() {
            return "inside";
        }
    }

    @Test
    void anEnvelopeCanEnterAnotherQueueWhileTheFirstRetainsItAsItsHead() {
        var other = new PlainQueue();
        var envelope = new TestEnvelope();
        queue.push(envelope);
        assertThat(queue.poll()).isSameAs(envelope);

        other.push(envelope);
        other.push("b");
        queue.push("a");

        assertThat(queue.poll()).isEqualTo("a");
        assertThat(queue.poll()).isNull();
        assertThat(other.poll()).isSameAs(envelope);
        assertThat(other.poll()).isEqualTo("b");
        assertThat(other.poll()).isNull();
    }

    @Test
    void anEnvelopeCanBeInOneQueueTwice() {
        var envelope = new TestEnvelope();
        queue.push(envelope);
        queue.push(envelope);
        queue.push("a");

        assertThat(queue.poll()).isSameAs(envelope);
        assertThat(queue.poll()).isSameAs(envelope);
        assertThat(queue.poll()).isEqualTo("a");
    }

    // ---- idle state

    @Test
    void aNewQueueIsAwakeAndNeedsNoWakeUp() {
        assertThat(queue.isIdle()).isFalse();
        assertThat(queue.tryWake()).isFalse();
        assertThat(queue.push("a")).isFalse();
        assertThat(queue.poll()).isEqualTo("a");
    }

    @Test
    void onlyTheFirstPushWakesAnIdleQueue() {
        assertThat(queue.tryIdle()).isTrue();
        assertThat(queue.isIdle()).isTrue();

        assertThat(queue.push("a")).isTrue();

        assertThat(queue.isIdle()).isFalse();
        assertThat(queue.push("b")).isFalse();
        assertThat(queue.tryWake()).isFalse();
        assertThat(queue.poll()).isEqualTo("a");
        assertThat(queue.poll()).isEqualTo("b");
    }

    @Test
    void onlyTheFirstTryWakeWakesAnIdleQueue() {
        queue.tryIdle();

        assertThat(queue.tryWake()).isTrue();

        assertThat(queue.isIdle()).isFalse();
        assertThat(queue.tryWake()).isFalse();
        assertThat(queue.push("a")).isFalse();
        assertThat(queue.poll()).isEqualTo("a");
    }

    @Test
    void theQueueCannotBecomeIdleWithAWaitingOrCurrentMessage() {
        queue.push("a");
        assertThat(queue.tryIdle()).isFalse();
        queue.peek();
        assertThat(queue.tryIdle()).isFalse();
        assertThat(queue.isIdle()).isFalse();

        queue.remove();

        assertThat(queue.tryIdle()).isTrue();
    }

    @Test
    void aFailedAttemptToBecomeIdleLosesNoMessage() {
        queue.push("a");
        queue.poll();
        queue.push("b");

        assertThat(queue.tryIdle()).isFalse();

        assertThat(queue.push("c")).isFalse();
        assertThat(queue.poll()).isEqualTo("b");
        assertThat(queue.poll()).isEqualTo("c");
    }

    @Test
    void anIdleQueueIsEmpty() {
        queue.tryIdle();

        assertThat(queue.isEmpty()).isTrue();
        assertThat(queue.count(10)).isZero();
        assertThat(queue.peek()).isNull();
        assertThat(queue.currentElement()).isNull();
        queue.remove();
        assertThat(queue.tryIdle()).isTrue();
        assertThat(queue.isIdle()).isTrue();
    }

    @Test
    void theQueueCanBecomeIdleAgainAfterEveryWakeUp() {
        for (int round = 0; round < 10; round++) {
            assertThat(queue.tryIdle()).isTrue();
            assertThat(queue.push(round)).isTrue();
            assertThat(queue.poll()).isEqualTo(round);
            assertThat(queue.poll()).isNull();
            assertThat(queue.tryIdle()).isTrue();
            assertThat(queue.tryWake()).isTrue();
            assertThat(queue.poll()).isNull();
        }
    }

    @Test
    void aHandledMessageIsNotKeptAlive() {
        var message = new WeakReference<>(pushed());
        queue.push("next");
        queue.poll();

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            System.gc();
            return message.get() == null;
        });
        assertThat(queue.poll()).isEqualTo("next");
    }

    private Object pushed() {
        var message = new Object();
        queue.push(message);
        return message;
    }

    // ---- under load

    /** The producer that wakes the queue acts as its consumer. */
    @Test
    void theWakingProducerIsTheOnlyConsumerAndAnIdleQueueHoldsNoMessages() throws InterruptedException {
        var seen = new Drained();
        queue.tryIdle();
        var start = new CountDownLatch(1);
        var threads = new ArrayList<Thread>();
        for (int producer = 0; producer < PRODUCERS; producer++) {
            int number = producer;
            threads.add(Thread.ofPlatform().start(() -> produceAndConsume(number, start, seen)));
        }
        start.countDown();
        for (var thread : threads) {
            thread.join();
        }

        assertThat(seen.overlaps).isZero();
        assertThat(seen.next).containsOnly(PER_PRODUCER);
        assertThat(queue.isIdle()).isTrue();
    }

    /** The consumer's state. It is unsynchronized, because the queue's hand-over must be sufficient. */
    private static final class Drained {
        private final int[] next = new int[PRODUCERS];
        private final AtomicBoolean busy = new AtomicBoolean();
        private int overlaps;

        void take(Object message) {
            if (!busy.compareAndSet(false, true)) {
                overlaps++;
            }
            if (message instanceof Numbered(int producer, int number) && number == next[producer]) {
                next[producer]++;
            }
            busy.set(false);
        }
    }

    private void produceAndConsume(int producer, CountDownLatch start, Drained seen) {
        try {
            start.await();
        } catch (InterruptedException _) {
            return;
        }
        for (int number = 0; number < PER_PRODUCER; number++) {
            boolean woke = queue.push(new Numbered(producer, number)) || number % 4 == 0 && queue.tryWake();
            if (woke) {
                do {
                    for (var message = queue.peek(); message != null; message = queue.peek()) {
                        seen.take(message);
                        queue.remove();
                    }
                } while (!queue.tryIdle());
            }
        }
    }

    @RepeatedTest(5)
    void underLoadNoMessageIsLostOrDuplicatedAndEachProducersOrderIsPreserved() throws InterruptedException {
        var start = new CountDownLatch(1);
        var threads = new ArrayList<Thread>();
        for (int producer = 0; producer < PRODUCERS; producer++) {
            int number = producer;
            threads.add(Thread.ofPlatform().start(() -> produce(number, start)));
        }
        start.countDown();

        var next = new int[PRODUCERS];
        for (int received = 0; received < PRODUCERS * PER_PRODUCER; ) {
            if (queue.poll() instanceof Numbered(int producer, int number)) {
                assertThat(number).isEqualTo(next[producer]++);
                received++;
            }
        }
        for (var thread : threads) {
            thread.join();
        }

        assertThat(queue.poll()).isNull();
        assertThat(queue.isEmpty()).isTrue();
        assertThat(next).containsOnly(PER_PRODUCER);
    }

    private void produce(int producer, CountDownLatch start) {
        try {
            start.await();
        } catch (InterruptedException _) {
            return;
        }
        for (int number = 0; number < PER_PRODUCER; number++) {
            queue.push(new Numbered(producer, number));
        }
    }
}
