package dev.casty.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.casty.runtime.manual.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests the sweeper in virtual time. */
class TimeoutSweeperTest {
    private static final Duration MILLI = Duration.ofMillis(1);
    private static final Duration SWEEP = Duration.ofMillis(20);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HOUR = Duration.ofHours(1);
    /** More than one block can hold. */
    private static final int SOME = 1_000;

    private static final int MANY = 100_500;

    private final ManualTime time = new ManualTime();
    private final TimeoutSweeper sweeper = new TimeoutSweeper(time, time);

    // ---- timing

    @Test
    void anEntryExpiresNeverEarlyAndAtMostTwoSweepsLate() {
        var random = new SplittableRandom(7);
        var all = new ArrayList<Entry>();
        for (int i = 0; i < SOME; i++) {
            time.advance(Duration.ofNanos(random.nextLong(5_000_000)));
            all.add(add(Duration.ofNanos(random.nextLong(SECOND.toNanos(), 3 * SECOND.toNanos()))));
        }

        advanceBySteps(Duration.ofSeconds(4));

        assertThat(all).allSatisfy(Entry::hasExpiredInTime);
    }

    @Test
    void anEntryAddedDuringASweepExpiresInTime() {
        add(HOUR);
        var late = new Entry(SECOND);
        time.schedule(SWEEP.toNanos(), () -> sweeper.add(late.begin()));

        advanceBySteps(SECOND.multipliedBy(2));

        late.hasExpiredInTime();
    }

    @Test
    void theShorterDeadlineExpiresFirstWhateverTheOrder() {
        var second = add(SECOND.multipliedBy(3));
        var first = add(SECOND);

        time.advance(SECOND.multipliedBy(2));

        assertThat(first.expirations).isOne();
        assertThat(second.expirations).isZero();
        time.advance(SECOND.multipliedBy(2));
        assertThat(second.expirations).isOne();
    }

    @Test
    void nothingExpiresTwice() {
        var entry = add(SECOND);

        time.advance(SECOND.multipliedBy(10));

        assertThat(entry.expirations).isOne();
    }

    @Test
    void manySimultaneousEntriesAllExpireInTime() {
        var all = new ArrayList<Entry>();
        for (int i = 0; i < MANY; i++) {
            all.add(add(SECOND));
        }

        advanceBySteps(SECOND.multipliedBy(2));

        assertThat(all).allSatisfy(Entry::hasExpiredInTime);
    }

    // ---- settled

    @Test
    void aSettledEntryNeverExpires() {
        var all = new ArrayList<Entry>();
        for (int i = 0; i < MANY; i++) {
            all.add(add(SECOND));
        }
        settle(all, 0);
        time.advance(SWEEP.multipliedBy(2));
        settle(all, 1);
        time.advance(SECOND.minus(SWEEP.multipliedBy(2)));
        settle(all, 2);

        time.advance(SECOND.multipliedBy(2));

        for (int i = 0; i < MANY; i++) {
            assertThat(all.get(i).expirations).isEqualTo(i % 4 == 3 ? 1 : 0);
        }
    }

    /** Settles every fourth entry. */
    private static void settle(List<Entry> all, int first) {
        for (int i = first; i < all.size(); i += 4) {
            all.get(i).settle();
        }
    }

    @Test
    void settlingTwiceOrAfterExpiryDoesNothing() {
        var settled = add(SECOND);
        settled.settle();
        settled.settle();
        var expired = add(SECOND);
        var other = add(HOUR);

        time.advance(SECOND.multipliedBy(2));
        expired.settle();
        time.advance(HOUR);

        assertThat(settled.expirations).isZero();
        assertThat(expired.expirations).isOne();
        assertThat(other.expirations).isOne();
    }

    @Test
    void anEntrySettledEarlierInTheSameSweepDoesNotExpire() {
        var second = new Entry(SECOND);
        var first = new Entry(SECOND) {
            @Override
            public void expire() {
                super.expire();
                second.settle();
            }
        };
        sweeper.add(first.begin());
        time.advance(SWEEP);
        sweeper.add(second.begin());

        // Both are due in the same sweep.
        time.advance(SWEEP.multipliedBy(100));

        assertThat(first.expirations).isOne();
        assertThat(second.expirations).isZero();
    }

    // ---- sweeping

    @Test
    void theFirstEntrySchedulesOneSweepForAll() {
        assertThat(time.pending()).isZero();

        for (int i = 0; i < SOME; i++) {
            add(SECOND);
        }

        assertThat(time.pending()).isOne();
        time.advance(SWEEP.multipliedBy(5));
        assertThat(time.pending()).isOne();
    }

    @Test
    void sweepingStopsIfAllEntriesAreSettledBeforeTheFirstSweep() {
        for (int i = 0; i < SOME; i++) {
            add(HOUR).settle();
        }

        time.advance(SWEEP);

        assertThat(time.pending()).isZero();
    }

    @Test
    void sweepingStopsAtTheNextPurgeIfAllEntriesAreSettledLater() {
        var entry = add(HOUR);
        time.advance(SWEEP.multipliedBy(3));
        entry.settle();

        time.advance(SWEEP.multipliedBy(51));

        assertThat(time.pending()).isZero();
    }

    @Test
    void sweepingStopsWhenTheLastEntryHasExpired() {
        add(SECOND);

        time.advance(SECOND.plus(SWEEP.multipliedBy(2)));

        assertThat(time.pending()).isZero();
    }

    @Test
    void sweepingRestartsRepeatedly() {
        for (int round = 0; round < 10; round++) {
            add(HOUR).settle();
            assertThat(time.pending()).isOne();
            time.advance(SWEEP);
            assertThat(time.pending()).isZero();

            var entry = add(SECOND);
            assertThat(time.pending()).isOne();
            advanceBySteps(SECOND.plus(SWEEP.multipliedBy(2)));
            entry.hasExpiredInTime();
            assertThat(time.pending()).isZero();
        }
    }

    @Test
    void purgingKeepsUnsettledEntries() {
        var kept = new ArrayList<Entry>();
        for (int i = 0; i < SOME; i++) {
            var settled = add(HOUR);
            kept.add(add(SECOND.multipliedBy(3)));
            time.advance(MILLI);
            settled.settle();
        }

        advanceBySteps(SECOND.multipliedBy(4));

        assertThat(kept).allSatisfy(Entry::hasExpiredInTime);
    }

    // ---- interleavings

    @Test
    void anEntryAddedByTheLastExpiryExpiresToo() {
        var retry = new Entry(SECOND);
        var last = new Entry(SECOND) {
            @Override
            public void expire() {
                super.expire();
                sweeper.add(retry.begin());
            }
        };
        sweeper.add(last.begin());

        advanceBySteps(SECOND.multipliedBy(3));

        last.hasExpiredInTime();
        retry.hasExpiredInTime();
        assertThat(time.pending()).isZero();
    }

    @Test
    void aSlotThatIsFilledLateIsNotLostNorAreLaterSlots() {
        add(HOUR).settle();
        var behind = new ArrayList<Entry>();
        var slow = new Entry(SECOND) {
            @Override
            public void registeredAt(Slots place, int index) {
                super.registeredAt(place, index);
                for (int i = 0; i < SOME; i++) {
                    behind.add(add(SECOND.multipliedBy(2)));
                }
                time.advance(SWEEP.multipliedBy(5));
            }
        };
        sweeper.add(slow);
        slow.begin();

        advanceBySteps(SECOND.multipliedBy(3));

        slow.hasExpiredInTime();
        assertThat(behind)
                .hasSize(SOME)
                .allSatisfy(entry -> assertThat(entry.expirations).isOne());
        assertThat(time.pending()).isZero();
    }

    @Test
    void anEntryThatThrowsDelaysTheOthersByOnlyOneSweep() {
        var broken = new Entry(SECOND) {
            @Override
            public void expire() {
                super.expire();
                throw new IllegalStateException("on purpose");
            }
        };
        var before = add(SECOND);
        sweeper.add(broken.begin());
        var after = add(SECOND);
        var later = add(SECOND.multipliedBy(2));

        assertThatIllegalStateException().isThrownBy(() -> time.advance(SECOND.plus(SWEEP.multipliedBy(2))));
        advanceBySteps(SECOND.multipliedBy(2));

        assertThat(broken.expirations).isOne();
        assertThat(before.expirations).isOne();
        assertThat(after.expirations).isOne();
        assertThat(later.expirations).isOne();
        assertThat(time.pending()).isZero();
    }

    // ---- helpers

    private Entry add(Duration life) {
        var entry = new Entry(life).begin();
        sweeper.add(entry);
        return entry;
    }

    private void advanceBySteps(Duration by) {
        for (long millis = by.toMillis(); millis > 0; millis--) {
            time.advance(MILLI);
        }
    }

    /** An entry that records when it expires. */
    private class Entry implements Expiring {
        private final long nanos;
        private long begin;
        private Slots place = index -> {
            throw new AssertionError("it was never kept");
        };
        private int index;
        int expirations;
        private long expiredAfter;

        Entry(Duration life) {
            nanos = life.toNanos();
        }

        Entry begin() {
            begin = time.nanoTime();
            return this;
        }

        void settle() {
            place.clear(index);
        }

        void hasExpiredInTime() {
            assertThat(expirations).isOne();
            assertThat(expiredAfter)
                    .isBetween(nanos, nanos + SWEEP.multipliedBy(2).toNanos());
        }

        @Override
        public long timeoutNanos() {
            return nanos;
        }

        @Override
        public void registeredAt(Slots kept, int at) {
            place = kept;
            index = at;
        }

        @Override
        public void expire() {
            expirations++;
            expiredAfter = time.nanoTime() - begin;
        }
    }
}
