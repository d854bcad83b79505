package dev.casty.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.runtime.durable.tracked.RawEdits;
import dev.casty.runtime.durable.tracked.TrackedCollection;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A sorted collection keeps its key comparison when it is written through a wrapper. */
class OrderTest {
    private static final Codec<Map<BigDecimal, Integer>> LEVELS = Codecs.map(Codecs.BIG_DECIMAL, Codecs.INTEGER);
    private static final Codec<Set<BigDecimal>> PRICES = Codecs.set(Codecs.BIG_DECIMAL);
    private static final BigDecimal STORED = new BigDecimal("1.50");
    private static final BigDecimal SAME_VALUE = new BigDecimal("1.5");

    private final Map<BigDecimal, Integer> levels =
            TrackedCollection.ofMap(new TreeMap<>(Map.of(STORED, 7)), Codecs.BIG_DECIMAL, Codecs.INTEGER);
    private final Set<BigDecimal> prices = TrackedCollection.ofSet(new TreeSet<>(Set.of(STORED)), Codecs.BIG_DECIMAL);

    @Test
    void aTrackedCollectionOfDecimalsStaysSorted() {
        assertThat(readBack(LEVELS, levels).get(SAME_VALUE)).isEqualTo(7);
        assertThat(readBack(PRICES, prices).contains(SAME_VALUE)).isTrue();
    }

    @Test
    void aSnapshotOfATrackedCollectionStaysSorted() {
        assertThat(read(LEVELS, bytes(((TrackedCollection) levels).copy())).get(SAME_VALUE))
                .isEqualTo(7);
        assertThat(read(PRICES, bytes(((TrackedCollection) prices).copy())).contains(SAME_VALUE))
                .isTrue();
    }

    @Test
    void editsThatAreAppliedWithoutTheKeyTypeKeepACollectionSorted() {
        var map = bytes(out -> LEVELS.write(out, levels));
        var set = bytes(out -> PRICES.write(out, prices));
        levels.put(BigDecimal.ONE, 1);
        prices.addAll(List.of(BigDecimal.TEN, BigDecimal.ONE));
        prices.remove(new BigDecimal("10.0"));

        var editedMap = read(LEVELS, RawEdits.apply(map, bytes(((TrackedCollection) levels)::writeEdits)));
        var editedSet = read(PRICES, RawEdits.apply(set, bytes(((TrackedCollection) prices)::writeEdits)));

        assertThat(editedMap.get(SAME_VALUE)).isEqualTo(7);
        assertThat(List.copyOf(editedMap.keySet())).containsExactly(BigDecimal.ONE, STORED);
        assertThat(editedSet.contains(SAME_VALUE)).isTrue();
        assertThat(List.copyOf(editedSet)).containsExactly(BigDecimal.ONE, STORED);
    }

    @Test
    void theOrderingSurvivesEditsThatCrossTheLimitOfAShortHeader() {
        IntStream.range(1, 65_535).forEach(each -> prices.add(BigDecimal.valueOf(-each)));
        var largest = bytes(out -> PRICES.write(out, prices));
        var first = BigDecimal.valueOf(-65_534);
        var others = TrackedCollection.ofSet(new TreeSet<BigDecimal>(), Codecs.BIG_DECIMAL);
        others.add(BigDecimal.TEN);
        var grown = RawEdits.applyKeepingOrder(largest, bytes(((TrackedCollection) others)::writeEdits));
        var firstOnly = TrackedCollection.ofSet(new TreeSet<>(Set.of(first)), Codecs.BIG_DECIMAL);
        firstOnly.remove(first);
        var shrunk = RawEdits.applyKeepingOrder(grown, bytes(((TrackedCollection) firstOnly)::writeEdits));

        assertThat(read(PRICES, grown)).hasSize(65_536).matches(each -> each.contains(SAME_VALUE));
        assertThat(read(PRICES, shrunk))
                .hasSize(65_535)
                .matches(each -> each.contains(SAME_VALUE) && !each.contains(first));
    }

    @Test
    void anUnmodifiableOrSynchronizedViewStaysSorted() {
        var headers = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
        headers.put("Content-Length", 3);

        assertThat(readBack(Codecs.map(Codecs.STRING, Codecs.INTEGER), Collections.unmodifiableMap(headers))
                        .get("content-length"))
                .isEqualTo(3);
        assertThat(readBack(PRICES, Collections.synchronizedSet(new TreeSet<>(Set.of(STORED))))
                        .contains(SAME_VALUE))
                .isTrue();
    }

    @Test
    void aViewWithAnyOtherComparatorIsWrittenInIterationOrder() {
        var descending = new TreeSet<BigDecimal>(Comparator.comparing(BigDecimal::negate));
        descending.addAll(List.of(BigDecimal.ONE, BigDecimal.TEN));

        assertThat(List.copyOf(readBack(PRICES, Collections.unmodifiableSet(descending))))
                .containsExactly(BigDecimal.TEN, BigDecimal.ONE);
    }

    @Test
    void anUnsortedCollectionKeepsDecimalsOfDifferentScalesApart() {
        var both = TrackedCollection.ofMap(
                new HashMap<>(Map.of(STORED, 1, SAME_VALUE, 2)), Codecs.BIG_DECIMAL, Codecs.INTEGER);

        assertThat(readBack(LEVELS, both)).hasSize(2);
        assertThat(read(LEVELS, bytes(((TrackedCollection) both).copy()))).hasSize(2);
    }

    @Test
    void aLargeCollectionKeepsItsOrdering() {
        var decimals = new TreeSet<BigDecimal>();
        var names = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 0; i <= 65_535; i++) {
            decimals.add(BigDecimal.valueOf(i));
            names.put("ä" + i, i);
        }
        var map = Codecs.map(Codecs.STRING, Codecs.INTEGER);
        var edited = TrackedCollection.ofMap(new HashMap<>(Map.of("ä0", 0)), Codecs.STRING, Codecs.INTEGER);
        edited.put("ä0", 7);
        var edits = bytes(((TrackedCollection) edited)::writeEdits);

        assertThat(readBack(PRICES, decimals).contains(new BigDecimal("7.0"))).isTrue();
        assertThat(readBack(PRICES, new HashSet<>(decimals)).contains(new BigDecimal("7.0")))
                .isFalse();
        assertThat(readBack(map, Collections.unmodifiableMap(names)).get("Ä7")).isEqualTo(7);
        assertThat(readBack(map, new HashMap<>(names)).get("Ä7")).isNull();
        assertThat(readBack(Codecs.treeMap(Codecs.STRING, Codecs.INTEGER), names)
                        .get("Ä7"))
                .isEqualTo(7);
        assertThat(read(map, RawEdits.applyKeepingOrder(bytes(out -> map.write(out, names)), edits))
                        .get("Ä0"))
                .isEqualTo(7);
    }

    @Test
    void aLargeCollectionWhoseFirstKeyCannotTakeTheMarkIsRefused() {
        var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        IntStream.range(0, 65_535).forEach(each -> names.add("n" + each));
        names.add("a".repeat(65_536));

        assertThatThrownBy(() -> readBack(Codecs.set(Codecs.STRING), names)).hasMessageContaining("its first key");
    }

    private static <T> T readBack(Codec<T> codec, T value) {
        return read(codec, bytes(out -> codec.write(out, value)));
    }

    private static <T> T read(Codec<T> codec, byte[] bytes) {
        return codec.read(new Unpacker(Unpooled.wrappedBuffer(bytes)));
    }

    private static byte[] bytes(Consumer<Packer> writer) {
        var buffer = Unpooled.buffer();
        writer.accept(new Packer(buffer));
        return ByteBufUtil.getBytes(buffer);
    }
}
