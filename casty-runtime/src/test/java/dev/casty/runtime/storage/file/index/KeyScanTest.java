package dev.casty.runtime.storage.file.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import java.util.ArrayList;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyScanTest {

    private static final int KEYS = 3_000;

    private final KeyIndex index = new KeyIndex(KeyIndex.MAX_DELETIONS, 50);
    private int written;

    private void write(String key, long sequence, Entry.Kind kind) {
        index.put(index.getOrCreate(key), new RecordPosition(1, written++, 10, kind, sequence, 0, true));
        index.evict();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, Integer.MAX_VALUE})
    void aListingHasEachKeyOnceWhileBucketsSplitAndKeysMoveBetweenHotAndCold(int limit) {
        var expected =
                IntStream.range(0, KEYS).mapToObj(each -> "/cart-" + each).toList();
        expected.forEach(key -> write(key, 1, Entry.Kind.SNAPSHOT));
        write("/cart-deleted", 1, Entry.Kind.SNAPSHOT);
        write("/cart-deleted", 2, Entry.Kind.DELETION);
        var listed = new ArrayList<String>();
        var random = new SplittableRandom(1);

        var cursor = "";
        do {
            var page = index.listKeys("/cart-", cursor, limit);
            assertThat((long) page.keys().size()).isLessThan(2L * limit + 10);
            listed.addAll(page.keys());
            cursor = page.next();
            for (int left = Math.min(limit, 50); left > 0; left--) {
                index.sequence(expected.get(random.nextInt(KEYS)));
                if (written < 3 * KEYS) {
                    write("/other-" + written, 1, Entry.Kind.SNAPSHOT);
                }
            }
        } while (!cursor.isEmpty());

        assertThat(listed).hasSize(KEYS);
        assertThat(Set.copyOf(listed)).isEqualTo(Set.copyOf(expected));
    }
}
