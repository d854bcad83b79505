package dev.casty.runtime.durable.packed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares a packed map with a linked hash map. */
class PackedMapTest {
    private static final String PREFIX = "r:";
    private static final String ID = "123e4567-e89b-12d3-a456-426614174000";

    /** Pairs of these are equal in a careless encoding. */
    private static final List<String> ODD_IDS = List.of(
            "", "\0", "\0\0", "?", "é", "\u01e9", "\ud800", "\ud801", ID, ID.replace('e', 'E'), "x".repeat(300));

    private record Answer(long expiry, String reply, boolean isPacked) {}

    private static final class Packing implements PackedMap.Packing<Answer> {
        @Override
        public String prefix() {
            return PREFIX;
        }

        @Override
        public @Nullable PackedValue pack(Answer value) {
            var reply = value.reply;
            return value.isPacked
                    ? new PackedValue(value.expiry, 7, reply.length(), reply.getBytes(UTF_8), reply, !reply.isEmpty())
                    : null;
        }

        @Override
        public Answer unpack(String key, PackedValue packed) {
            assertThat(List.of(packed.hash(), packed.shape(), new String(packed.bytes(), UTF_8)))
                    .isEqualTo(List.of(7L, packed.text().length(), packed.text()));
            return new Answer(packed.expiresMillis(), packed.text(), true);
        }
    }

    private final PackedMap<Answer> map = new PackedMap<>(new Packing());
    private final SequencedMap<String, Answer> model = new LinkedHashMap<>();

    static IntStream seeds() {
        return IntStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void behavesLikeALinkedMapThroughRollbacksAndClockCorrections(int seed) {
        var random = new Random(seed);
        long now = 0;
        for (int message = 0; message < 400; message++) {
            now += random.nextInt(20) == 0 ? -random.nextInt(100) : random.nextInt(5);
            if (random.nextInt(4) == 0) {
                changeAndRollBack(random, now);
            } else {
                change(random, now);
            }
            assertSameContents();
            map.accept();
            assertSameContents();
        }
    }

    private void change(Random random, long now) {
        var key = key(random);
        var old = model.get(key);
        int choice = random.nextInt(6);
        if (choice == 0 && old != null) {
            var withoutReply = new Answer(old.expiry, "", old.isPacked);
            map.replace(key, withoutReply);
            model.put(key, withoutReply);
        } else if (choice <= 2) {
            var first = map.firstToExpire();
            var removed = choice == 1 && first != null ? first : key;
            map.remove(removed);
            model.remove(removed);
        } else {
            var value = new Answer(now, "a".repeat(random.nextInt(200)), random.nextInt(8) > 0);
            map.put(key, value);
            model.putLast(key, value);
        }
    }

    /** Leaves out the objects, which don't get their positions back. */
    private void changeAndRollBack(Random random, long now) {
        Deque<Runnable> undo = new ArrayDeque<>();
        for (var key :
                IntStream.range(0, 4).mapToObj(_ -> key(random)).distinct().toList()) {
            var old = model.get(key);
            if (old == null) {
                map.put(key, new Answer(now, "new", true));
                undo.push(() -> map.remove(key));
            } else if (old.isPacked) {
                map.remove(key);
                undo.push(() -> map.restore(key, old));
            }
            assertThat(map.firstToExpire() == null).isEqualTo(map.packedSize() == 0);
        }
        undo.forEach(Runnable::run);
    }

    private static String key(Random random) {
        int number = random.nextInt(60);
        return PREFIX + (number < ODD_IDS.size() ? ODD_IDS.get(number) : new UUID(number, -number));
    }

    private void assertSameContents() {
        var entries = new ArrayList<Map.Entry<String, Answer>>();
        map.forEach((key, value) -> entries.add(Map.entry(key, value)));
        assertThat(entries).isEqualTo(List.copyOf(model.entrySet()));
        assertThat(map.size()).isEqualTo(model.size());
        assertThat(entries).allMatch(each -> each.getValue().equals(map.get(each.getKey())));

        var packed = entries.stream().filter(each -> each.getValue().isPacked).toList();
        var expiries = packed.stream().mapToLong(each -> each.getValue().expiry).summaryStatistics();
        assertThat(map.earliestExpiry()).isEqualTo(expiries.getMin());
        assertThat(map.latestExpiry()).isEqualTo(expiries.getMax());
        assertThat(map.firstWithPayload())
                .isEqualTo(packed.stream()
                        .filter(each -> !each.getValue().reply.isEmpty())
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(null));
    }

    @Test
    void theSpaceOfRemovedValuesIsReclaimed() {
        for (int each = 0; each < 50_000; each++) {
            map.put(PREFIX + new UUID(each, each), new Answer(each, "", true));
            map.remove(PREFIX + new UUID(each - 1_000, each - 1_000));
            map.accept();
        }

        assertThat(map.size()).isEqualTo(1_000);
        assertThat(map.packedBytes()).isLessThan(80 * 1_000);
    }
}
