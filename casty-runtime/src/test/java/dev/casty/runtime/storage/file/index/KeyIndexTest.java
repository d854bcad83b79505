package dev.casty.runtime.storage.file.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the index reports every live record, because compaction loses any that it omits. */
class KeyIndexTest {
    private static final int SEEDS = Depth.scaled(2_000);
    private static final int SEGMENTS = 6;
    private static final int KEYS = 5;
    private static final long TIMES = 100;

    private KeyIndex index = new KeyIndex();
    private int offset;

    private void put(String key, long segment, long sequence, Kind kind, int piece, boolean isLast) {
        index.put(index.getOrCreate(key), new RecordPosition(segment, offset++, 10, kind, sequence, piece, isLast));
    }

    private Stream<RecordPosition> live(String key) {
        return index.entries(key).stream().flatMap(List::stream);
    }

    /** Some entries have several pieces, and some of those are left incomplete. */
    private void putNext(SplittableRandom random, long segment, String key) {
        long sequence = index.sequence(key) + 1;
        var kind = Kind.values()[random.nextInt(Kind.values().length)];
        int pieces = random.nextBoolean() ? 1 : random.nextInt(2, 5);
        boolean ends = pieces == 1 || random.nextInt(3) > 0;
        for (int piece = 0; piece < pieces; piece++) {
            put(key, segment, sequence, kind, piece, ends && piece == pieces - 1);
        }
        assertThat(index.sequence(key)).isEqualTo(ends ? sequence : sequence - 1);
        index.dropUnfinished(index.getOrCreate(key));
        index.evict();
    }

    /** Adds new entries and copies of old ones, in any order. */
    private void fill(SplittableRandom random, long segment) {
        for (int left = random.nextInt(20); left > 0; left--) {
            var key = "/" + random.nextInt(KEYS);
            var entries = live(key).toArray(RecordPosition[]::new);
            if (entries.length > 0 && random.nextInt(3) == 0) {
                var old = entries[random.nextInt(entries.length)];
                put(key, segment, old.sequence(), old.kind(), old.piece(), old.isLast());
            } else {
                putNext(random, segment, key);
            }
        }
    }

    private void checkAllIsFound(String what) {
        for (long segment = 1; segment <= SEGMENTS; segment++) {
            long number = segment;
            var live = index.keysIncludingDeleted().stream()
                    .flatMap(this::live)
                    .filter(each -> each.segment() == number)
                    .toList();
            assertThat(index.liveIn(number).map(each -> each.getValue()).toList())
                    .as(what)
                    .containsExactlyInAnyOrderElementsOf(live);
            assertThat(index.liveBytes(number)).as(what).isEqualTo(10L * live.size());
        }
        assertThat(index.gaps()).as(what).isEmpty();
        assertThat(index.countStates()).as(what).isEqualTo(index.keys().size());
    }

    @Test
    void allLiveRecordsOfASegmentAreFound() {
        Seeds.forEach(SEEDS, seed -> {
            var test = new KeyIndexTest();
            test.index = new KeyIndex(KeyIndex.MAX_DELETIONS, Math.floorMod(seed, KEYS + 1));
            var random = new SplittableRandom(seed);
            for (long segment = 1; segment <= SEGMENTS; segment++) {
                test.fill(random, segment);
                test.checkAllIsFound("seed " + seed);
            }
        });
    }

    /** Describes everything that can be observed after recovery. */
    private String describe() {
        var text = new StringBuilder();
        index.dropUnfinished();
        index.orderDueTimes();
        for (int i = 0; i < KEYS; i++) {
            var key = "/" + i;
            text.append(index.entries(key)).append(index.sequence(key)).append('\n');
        }
        for (long segment = 1; segment <= SEGMENTS; segment++) {
            text.append(index.liveBytes(segment)).append(' ');
        }
        text.append(index.gaps()).append(index.keys().stream().sorted().toList());
        for (var due = index.due(TIMES, WakeTime.NEVER, 1); !due.isEmpty(); ) {
            text.append(due);
            due = index.due(TIMES, WakeTime.NEVER, 1);
        }
        return text.toString();
    }

    /** Indexes a record as recovery does, with or without the fast path. */
    private void read(String key, RecordPosition position, long wakeMillis, boolean useFastPath) {
        if (!useFastPath
                || !position.isSingleRecord()
                || !index.putCold(key.getBytes(StandardCharsets.UTF_8), position, wakeMillis)) {
            var of = index.getOrCreate(key);
            index.put(of, position);
            if (position.isSingleRecord() && position.sequence() == of.sequence()) {
                index.setWakeTime(of, wakeMillis);
            }
            index.evict();
        }
    }

    @Test
    void recoveryGivesTheSameIndexForHotAndColdKeys() {
        Seeds.forEach(SEEDS, seed -> {
            var random = new SplittableRandom(seed);
            var ready = new KeyIndexTest();
            var cold = new KeyIndexTest();
            cold.index = new KeyIndex(KeyIndex.MAX_DELETIONS, random.nextInt(KEYS));
            for (int i = 0; i < 40; i++) {
                int number = random.nextInt(KEYS);
                long sequence = random.nextInt(1, 8);
                // A copy of an entry has the same contents.
                var kind = Kind.values()[(int) (number + sequence) % Kind.values().length];
                boolean isWhole = (number + sequence) % 5 > 0;
                // Wake times are distinct, because the order of equal ones is unspecified.
                long wakeMillis = kind == Kind.DELETION ? WakeTime.NEVER : number * 10 + sequence;
                var position = new RecordPosition(
                        1 + i * SEGMENTS / 40, i, 10 + i, kind, sequence, isWhole ? 0 : random.nextInt(2), isWhole);
                ready.read("/" + number, position, wakeMillis, false);
                cold.read("/" + number, position, wakeMillis, true);
            }
            assertThat(cold.describe()).as("seed " + seed).isEqualTo(ready.describe());
        });
    }

    /** A system that deletes a thousand carts a second must not still have them in memory a day later. */
    @Test
    void deletedKeysAreGarbageCollected() {
        index = new KeyIndex(10, Integer.MAX_VALUE);
        var all = new ArrayList<WeakReference<IndexedKey>>();
        for (int i = 0; i < 20_000; i++) {
            var key = index.getOrCreate("/" + i);
            long first = key.toDiskSequence(1);
            put(key.key, 1, first, Kind.CHANGE, 0, true);
            put(key.key, 1, first + 1, Kind.DELETION, 0, true);
            index.recordDeletion(key.key);
            index.evict();
            all.add(new WeakReference<>(key));
        }

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            System.gc();
            assertThat(all.stream().filter(each -> each.get() != null).count()).isLessThan(2_000);
        });
    }
}
