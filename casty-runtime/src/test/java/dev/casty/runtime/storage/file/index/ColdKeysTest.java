package dev.casty.runtime.storage.file.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.file.index.ColdKeys.Packed;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ColdKeysTest {
    private static final int KEYS = Depth.of(2_500, 12_500, 50_000);
    /** A realistic timestamp. */
    private static final long TIME = 1_800_000_000_000L;

    private final ColdKeys keys = new ColdKeys();
    private final Map<String, Packed> model = new HashMap<>();

    private static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a comparable representation. */
    private static String text(@Nullable Packed what) {
        return what == null ? "nothing" : what.wakeMillis() + " " + Arrays.toString(what.value());
    }

    private void takeAndPut(SplittableRandom random) {
        var key = "é/" + random.nextInt(KEYS) + "x".repeat(random.nextInt(3) * 100);
        var known = model.remove(key);
        assertThat(text(keys.take(bytes(key)))).as(key).isEqualTo(text(known));
        if (known == null || random.nextBoolean()) {
            var value = new byte[random.nextInt(300)];
            Arrays.fill(value, (byte) random.nextInt());
            var what = new Packed(value, random.nextBoolean() ? WakeTime.NEVER : TIME + random.nextInt(KEYS));
            model.put(key, what);
            keys.put(bytes(key), what);
        }
    }

    @Test
    void eachKeyIsRemovedWithTheValueThatWasPut() {
        var random = new SplittableRandom(1);
        for (int step = 0; step < 4 * KEYS; step++) {
            takeAndPut(random);
        }
        assertThat(keys.size()).isEqualTo(model.size());
        assertThat(keys.all().collect(Collectors.toMap(Map.Entry::getKey, each -> text(each.getValue()))))
                .isEqualTo(model.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, each -> text(each.getValue()))));
    }

    @Test
    void keysAreFoundInOrderOfWakeTime() {
        var random = new SplittableRandom(2);
        for (int step = 0; step < 2 * KEYS; step++) {
            takeAndPut(random);
        }
        model.values().removeIf(each -> each.wakeMillis() == WakeTime.NEVER);
        for (long last = 0; keys.nextDue() != WakeTime.NEVER; ) {
            long next = keys.nextDue();
            assertThat(next).isGreaterThanOrEqualTo(last);
            var key = keys.firstDue();
            assertThat(text(keys.take(bytes(key)))).isEqualTo(text(model.remove(key)));
            last = next;
        }
        assertThat(model).isEmpty();
    }

    @Test
    void varintsRoundTrip() {
        for (long number : new long[] {0, 1, 127, 128, 16_383, 16_384, Integer.MAX_VALUE, Long.MAX_VALUE, -1}) {
            var bytes = ByteBuffer.allocate(10);
            BucketCursor.putVarint(bytes, number);
            assertThat(BucketCursor.readVarint(bytes.flip())).isEqualTo(number);
            assertThat(bytes.hasRemaining()).isFalse();
        }
    }

    /** Returns the bytes per key, including its name. */
    private static long bytesOfEach(long wakeMillis) {
        var index = new KeyIndex(0, 0);
        for (int i = 0; i < KEYS; i++) {
            var of = index.getOrCreate("/cart-" + i);
            index.put(of, new RecordPosition(900, (16 << 20) - 1, 200, Kind.SNAPSHOT, 1, 0, true));
            index.setWakeTime(of, wakeMillis);
            index.evict();
        }
        assertThat(index.hotCount()).isLessThan(10);
        return index.coldBytes() / KEYS;
    }

    /** This is all the memory that a passivated actor needs. */
    @Test
    void aColdKeyTakesAFewBytesMoreThanItsName() {
        assertThat(bytesOfEach(WakeTime.NEVER)).isLessThanOrEqualTo("/cart-1234".length() + 18);
    }

    @Test
    void aPendingReminderTakesAFewBytes() {
        assertThat(bytesOfEach(TIME) - bytesOfEach(WakeTime.NEVER)).isLessThanOrEqualTo(8);
    }
}
