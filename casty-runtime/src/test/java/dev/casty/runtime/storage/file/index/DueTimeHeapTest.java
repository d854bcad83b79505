package dev.casty.runtime.storage.file.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.WakeTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DueTimeHeapTest {
    private static final class Item extends DueTimeHeap.Timed {}

    @Test
    void theFirstIsAlwaysTheEarliest() {
        Seeds.forEach(Depth.scaled(2_000), seed -> {
            var random = new SplittableRandom(seed);
            var times = random.nextBoolean() ? DueTimeHeap.<Item>empty() : DueTimeHeap.<Item>forBulkLoad();
            var expected = new HashMap<Item, Long>();
            var items = new ArrayList<Item>();
            for (int i = 0; i < 50; i++) {
                items.add(new Item());
            }
            change(items, times, expected, random);
            times.heapify();
            for (int i = 0; i < 20; i++) {
                change(items, times, expected, random);
                check(times, expected);
            }
            while (!expected.isEmpty()) {
                check(times, expected);
                var first = times.first();
                expected.remove(first);
                times.set(first, WakeTime.NEVER);
            }
            assertThat(times.next()).isEqualTo(WakeTime.NEVER);
        });
    }

    private static void change(
            ArrayList<Item> items, DueTimeHeap<Item> times, Map<Item, Long> expected, SplittableRandom random) {
        for (int i = random.nextInt(60); i > 0; i--) {
            var item = items.get(random.nextInt(items.size()));
            if (random.nextInt(4) == 0) {
                times.set(item, WakeTime.NEVER);
                expected.remove(item);
            } else {
                long time = random.nextLong(100);
                times.set(item, time);
                expected.put(item, time);
            }
        }
    }

    private static void check(DueTimeHeap<Item> times, Map<Item, Long> expected) {
        long earliest = expected.values().stream().min(Long::compare).orElse(WakeTime.NEVER);
        assertThat(times.next()).isEqualTo(earliest);
        assertThat(times.size()).isEqualTo(expected.size());
        if (!expected.isEmpty()) {
            assertThat(expected).containsEntry(times.first(), earliest);
        }
    }
}
