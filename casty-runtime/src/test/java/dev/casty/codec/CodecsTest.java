package dev.casty.codec;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CodecsTest {
    private static final Codec<DayOfWeek> DAY = Codecs.enumeration(DayOfWeek.class, DayOfWeek.values());

    static List<Sample<?>> samples() {
        return Samples.ALL;
    }

    @Test
    void aCodecThatIsOlderThanItsRecordFails() {
        var line = new Line(1, 2, "three");
        var stale = Codecs.ofRecord(Line.class, 2, new LineCodec());
        var stored = Bytes.written(new LineCodec(), line);

        assertThatThrownBy(() -> Bytes.written(stale, line)).hasMessageContaining("Line has 3 components");
        assertThatThrownBy(() -> stale.read(Bytes.reader(stored))).hasMessageContaining("Compile the actors");
    }

    @Test
    void everyCodecHasASample() {
        var members = Stream.<Member>concat(
                        Arrays.stream(Codecs.class.getDeclaredFields()),
                        Arrays.stream(Codecs.class.getDeclaredMethods()))
                .filter(member -> Modifier.isPublic(member.getModifiers()))
                .filter(member -> !(member instanceof Method method && method.getReturnType() == boolean.class))
                .map(Member::getName)
                .collect(toSet());

        assertThat(samples().stream().map(Sample::name).toList()).containsAll(members);
    }

    @ParameterizedTest
    @MethodSource("samples")
    <T> void everyValueRoundTrips(Sample<T> sample) {
        for (T value : sample.values()) {
            assertRoundTrips(sample.codec(), value, Unpooled.buffer());
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    <T> void everyValueRoundTripsThroughADirectBuffer(Sample<T> sample) {
        for (T value : sample.values()) {
            var buffer = Unpooled.directBuffer(1);
            assertRoundTrips(sample.codec(), value, buffer);
            buffer.release();
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    <T> void everyValueFitsABufferOfItsExactSize(Sample<T> sample) {
        for (T value : sample.values()) {
            int size = Bytes.written(sample.codec(), value).length;
            assertRoundTrips(sample.codec(), value, Unpooled.buffer(size, size));
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    <T> void everyValueRoundTripsAtANonZeroOffset(Sample<T> sample) {
        for (T value : sample.values()) {
            var buffer = Unpooled.buffer().writeLong(-1).readerIndex(8);
            assertRoundTrips(sample.codec(), value, buffer);
        }
    }

    private static <T> void assertRoundTrips(Codec<T> codec, T value, ByteBuf buffer) {
        new Packer(buffer).packNullable(value, codec);
        var bytes = ByteBufUtil.getBytes(buffer);
        var in = new Unpacker(buffer);
        T read = in.unpack(codec);

        assertThat(in.hasRemaining()).isFalse();
        assertThat(in.offset()).isEqualTo(bytes.length);
        assertThat(comparable(read)).isEqualTo(comparable(value));
        assertThat(Bytes.written(codec, read)).isEqualTo(bytes);
    }

    /** Converts queues to lists, because queues use identity equality. */
    private static Object comparable(Object value) {
        return value instanceof Queue<?> queue && !(value instanceof List) ? new ArrayList<>(queue) : value;
    }

    @ParameterizedTest
    @MethodSource("samples")
    <T> void noValueIsWrittenAsNil(Sample<T> sample) {
        for (var bytes : sample.written()) {
            assertThat(bytes[0]).isNotEqualTo((byte) Format.NIL);
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    <T> void nullRoundTrips(Sample<T> sample) {
        assertThat(Bytes.reader(Bytes.written(sample.codec(), null)).unpackNullable(sample.codec()))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "INSTANT, 1, 92 ff ce 3b 9a c9 ff",
        "LOCAL_DATE, 0, 00",
        "UUID, 0, c4 10 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00",
        "BIG_DECIMAL, 1, 92 6e 02",
        "OPTIONAL_INT, 0, 90",
        "enumeration, 0, a6 4d 4f 4e 44 41 59",
        "record, 0, 83 a6 61 6d 6f 75 6e 74 01 a5 70 72 69 63 65 02 a4 6e 6f 74 65 a5 74 68 72 65 65"
    })
    void valuesHaveTheExpectedEncoding(String name, int index, String expected) {
        var written = switch (name) {
            case "INSTANT" -> Bytes.written(Codecs.INSTANT, Instant.ofEpochSecond(-1, 999_999_999));
            default ->
                samples().stream()
                        .filter(sample -> sample.name().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .written()
                        .get(index);
        };

        assertThat(Bytes.hex(written)).isEqualTo(expected);
    }

    @Test
    void theBitsOfNanArePreserved() {
        float single = Float.intBitsToFloat(0x7fc0_1234);
        double twice = Double.longBitsToDouble(0xfff8_0000_1234_5678L);

        assertThat(Float.floatToRawIntBits(
                        Bytes.reader(Bytes.written(Codecs.FLOAT, single)).unpackFloat()))
                .isEqualTo(0x7fc0_1234);
        assertThat(Double.doubleToRawLongBits(
                        Bytes.reader(Bytes.written(Codecs.DOUBLE, twice)).unpackDouble()))
                .isEqualTo(0xfff8_0000_1234_5678L);
    }

    private static <T> Object readBack(Codec<T> codec, T value) {
        return Bytes.reader(Bytes.written(codec, value)).unpack(codec);
    }

    @Test
    void anInterfaceTypeIsReadAsItsDefaultImplementation() {
        var text = Codecs.STRING;
        var ab = List.of("b", "a");

        assertThat(readBack(Codecs.collection(text), ab)).isExactlyInstanceOf(ArrayList.class);
        assertThat(readBack(Codecs.sequencedCollection(text), ab)).isExactlyInstanceOf(ArrayList.class);
        assertThat(readBack(Codecs.list(text), ab)).isExactlyInstanceOf(ArrayList.class);
        assertThat(readBack(Codecs.set(text), new LinkedHashSet<>(ab))).isExactlyInstanceOf(LinkedHashSet.class);
        assertThat(readBack(Codecs.sequencedSet(text), new LinkedHashSet<>(ab)))
                .isExactlyInstanceOf(LinkedHashSet.class);
        assertThat(readBack(Codecs.sortedSet(text), new TreeSet<>(ab))).isExactlyInstanceOf(TreeSet.class);
        assertThat(readBack(Codecs.navigableSet(text), new TreeSet<>(ab))).isExactlyInstanceOf(TreeSet.class);
        assertThat(readBack(Codecs.queue(text), new ArrayDeque<>(ab))).isExactlyInstanceOf(ArrayDeque.class);
        assertThat(readBack(Codecs.deque(text), new LinkedList<>(ab))).isExactlyInstanceOf(ArrayDeque.class);
        assertThat(readBack(Codecs.deque(text), new LinkedList<>(Arrays.asList("a", null, "b"))))
                .isEqualTo(Arrays.asList("a", null, "b"))
                .isExactlyInstanceOf(LinkedList.class);
        assertThat(readBack(Codecs.map(text, text), Map.of())).isExactlyInstanceOf(LinkedHashMap.class);
        assertThat(readBack(Codecs.sequencedMap(text, text), new LinkedHashMap<>()))
                .isExactlyInstanceOf(LinkedHashMap.class);
        assertThat(readBack(Codecs.sortedMap(text, text), new TreeMap<>())).isExactlyInstanceOf(TreeMap.class);
        assertThat(readBack(Codecs.navigableMap(text, text), new TreeMap<>())).isExactlyInstanceOf(TreeMap.class);
    }

    @Test
    @SuppressWarnings("unchecked")
    void setsAndMapsKeepTheirOrder() {
        var letters = List.of("q", "c", "x", "a", "m");
        var map = new LinkedHashMap<String, Integer>();
        letters.forEach(letter -> map.put(letter, map.size()));

        assertThat((Set<String>) readBack(Codecs.set(Codecs.STRING), new LinkedHashSet<>(letters)))
                .containsExactlyElementsOf(letters);
        assertThat(((Map<String, Integer>) readBack(Codecs.map(Codecs.STRING, Codecs.INTEGER), map)).keySet())
                .containsExactlyElementsOf(letters);
    }

    private static <T> void assertRefused(Codec<T> codec, T value, String... parts) {
        assertThatThrownBy(() -> Bytes.written(codec, value))
                .isInstanceOf(CodecException.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void aCustomComparatorCannotBeWritten() {
        var text = Codecs.STRING;
        var byLength = Comparator.comparing(String::length);
        var set = new TreeSet<>(byLength);
        var map = new TreeMap<String, String>(byLength);

        assertRefused(Codecs.treeSet(text), set, "TreeSet", "comparator", "field of the actor");
        assertRefused(Codecs.sortedSet(text), set, "TreeSet", "comparator");
        assertRefused(Codecs.navigableSet(text), set, "TreeSet", "comparator");
        assertRefused(Codecs.set(text), set, "TreeSet", "comparator");
        assertRefused(Codecs.collection(text), set, "TreeSet", "comparator");
        assertRefused(Codecs.treeMap(text, text), map, "TreeMap", "comparator");
        assertRefused(Codecs.sortedMap(text, text), map, "TreeMap", "comparator");
        assertRefused(Codecs.navigableMap(text, text), map, "TreeMap", "comparator");
        assertRefused(Codecs.map(text, text), map, "TreeMap", "comparator");
        assertRefused(Codecs.priorityQueue(text), new PriorityQueue<>(byLength), "PriorityQueue", "comparator");
    }

    @Test
    void aFieldMayUseAComparatorFromItsConstructor() {
        var set = new TreeSet<>(Comparator.comparing(String::length));
        set.add("a");
        var out = Unpooled.buffer();
        Codecs.set(Codecs.STRING).write(new Packer(out).ofField(), set);

        assertThat(Codecs.set(Codecs.STRING).read(new Unpacker(out))).containsExactly("a");
        assertThatThrownBy(() -> Codecs.list(Codecs.set(Codecs.STRING))
                        .write(new Packer(Unpooled.buffer()).ofField(), List.of(set)))
                .isInstanceOf(CodecException.class);
    }

    /** HTTP headers are stored like this. Lookups must still ignore case when the map is declared as a {@code Map}. */
    @Test
    void caseInsensitiveCollectionsStayCaseInsensitive() {
        var map = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        map.put("Content-Type", "text/plain");
        var set = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        set.add("Accept");

        for (var codec : List.of(
                Codecs.map(Codecs.STRING, Codecs.STRING),
                Codecs.sequencedMap(Codecs.STRING, Codecs.STRING),
                Codecs.sortedMap(Codecs.STRING, Codecs.STRING),
                Codecs.navigableMap(Codecs.STRING, Codecs.STRING),
                Codecs.treeMap(Codecs.STRING, Codecs.STRING))) {
            assertThat((Map<?, ?>) readBackAny(codec, map)).satisfies(read -> {
                assertThat(read.get("content-type")).isEqualTo("text/plain");
                assertThat(read.get("content-length")).isNull();
            });
        }
        for (var codec : List.of(
                Codecs.collection(Codecs.STRING),
                Codecs.sequencedCollection(Codecs.STRING),
                Codecs.set(Codecs.STRING),
                Codecs.sequencedSet(Codecs.STRING),
                Codecs.sortedSet(Codecs.STRING),
                Codecs.navigableSet(Codecs.STRING),
                Codecs.treeSet(Codecs.STRING))) {
            assertThat(((Collection<?>) readBackAny(codec, set)).contains("ACCEPT"))
                    .isTrue();
        }
    }

    @SuppressWarnings("unchecked")
    private static Object readBackAny(Codec<?> codec, Object value) {
        return readBack((Codec<Object>) codec, value);
    }

    /** 1.0 and 1.00 are the same key in a sorted map, but different keys in a hash map. */
    @Test
    void decimalsWithTheSameValueStayOneKey() {
        var map = new TreeMap<BigDecimal, Integer>(Map.of(new BigDecimal("1.0"), 1));

        var read = (Map<?, ?>) readBackAny(Codecs.map(Codecs.BIG_DECIMAL, Codecs.INTEGER), map);
        assertThat(read.get(new BigDecimal("1.00"))).isEqualTo(1);
    }

    @Test
    void reverseOrderIsKeptIfTheDeclaredTypeIsNotSorted() {
        var map = new TreeMap<String, Integer>(Comparator.reverseOrder());
        map.putAll(Map.of("a", 1, "b", 2, "c", 3));

        assertThat(((Map<?, ?>) readBackAny(Codecs.map(Codecs.STRING, Codecs.INTEGER), map))
                        .keySet()
                        .toArray())
                .containsExactly("c", "b", "a");
        assertRefused(Codecs.treeMap(Codecs.STRING, Codecs.INTEGER), map, "TreeMap", "comparator");
    }

    /** The marker changes neither the count nor the elements, so any reader can read the map. */
    @Test
    void aCaseInsensitiveMapCanBeReadAsAPlainMap() {
        var map = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        map.put("Accept", "*/*");

        var in = Bytes.reader(Bytes.written(Codecs.map(Codecs.STRING, Codecs.STRING), map));
        assertThat(in.unpackMapHeader()).isOne();
        assertThat(in.unpackString()).isEqualTo("Accept");
        assertThat(in.unpackString()).isEqualTo("*/*");
    }

    @Test
    void naturalOrderIsNotACustomComparator() {
        var set = new TreeSet<String>(Comparator.naturalOrder());
        set.add("a");

        assertThat(readBack(Codecs.treeSet(Codecs.STRING), set)).isEqualTo(set);
    }

    @Test
    void aPriorityQueueIsNotWrittenAsAPlainQueue() {
        assertRefused(Codecs.queue(Codecs.STRING), new PriorityQueue<>(), "PriorityQueue", "declare it");
    }

    @Test
    void anIdentityHashMapIsRejected() {
        assertRefused(Codecs.map(Codecs.STRING, Codecs.STRING), new IdentityHashMap<>(), "IdentityHashMap", "HashMap");
    }

    @Test
    void aCollectionThatChangesWhileItIsWrittenIsRejected() {
        var changing = new AbstractList<String>() {
            @Override
            public String get(int index) {
                return "a";
            }

            @Override
            public int size() {
                return 2;
            }

            @Override
            public Iterator<String> iterator() {
                return List.of("a").iterator();
            }
        };

        assertRefused(Codecs.list(Codecs.STRING), changing, "modified");
    }

    @Test
    void oversizedNumbersAreNotWritten() {
        assertRefused(Codecs.BIG_INTEGER, BigInteger.TWO.pow(8 * BigNumbers.MAX_BYTES - 1), "65536 bits", "8192 bytes");
        assertRefused(Codecs.BIG_DECIMAL, new BigDecimal("1e20001"), "but was -20001", "20000");
        assertRefused(Codecs.BIG_DECIMAL, new BigDecimal("1e-20001"), "but was 20001", "20000");
    }

    private static <T> void assertUnreadable(Codec<T> codec, String hex, String... parts) {
        assertThatThrownBy(() -> Bytes.reader(hex).unpack(codec))
                .isInstanceOf(CodecException.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void oversizedNumbersAreNotRead() {
        assertUnreadable(Codecs.BIG_DECIMAL, "92 01 d2 80 00 00 00", "scale", "20000", "-2147483648");
        assertUnreadable(Codecs.BIG_INTEGER, "c4 00", "1 to 8192 bytes", "found 0");
        assertUnreadable(Codecs.BIG_INTEGER, "c5 20 01" + "01".repeat(8193), "1 to 8192 bytes", "found 8193");
    }

    @Test
    void valuesThatAreInvalidForTheirTypeAreRejected() {
        assertUnreadable(Codecs.LOCAL_DATE, "cf 7f ff ff ff ff ff ff ff", "DateTimeException", "offset 9");
        assertUnreadable(Codecs.INSTANT, "92 00 ce 3b 9a ca 00", "999999999 ns", "1000000000");
        assertUnreadable(Codecs.MONTH_DAY, "92 02 1e", "FEBRUARY");
        assertUnreadable(Codecs.ZONE_ID, "a4 4e 6f 6e 65", "None");
        assertUnreadable(Codecs.URI, "a1 25", "Malformed escape");
        assertUnreadable(Codecs.UUID, "c4 01 00", "16 bytes", "found 1");
        assertUnreadable(Codecs.optional(Codecs.INTEGER), "92 01 02", "at most one value", "2");
        assertUnreadable(Codecs.optional(Codecs.INTEGER), "91 c0", "expected an integer, found nil");
    }

    @Test
    void anUnknownConstantIsReportedWithTheKnownOnes() {
        assertUnreadable(DAY, "a4 44 4f 4f 4d", "java.time.DayOfWeek", "DOOM", "[MONDAY, TUESDAY", "offset 5");
    }

    @Test
    void aConstantIsFoundInAnyStringEncoding() {
        assertThat(Bytes.reader("d9 06 4d 4f 4e 44 41 59").unpack(DAY)).isEqualTo(DayOfWeek.MONDAY);
    }

    @Test
    void duplicateElementsAndKeysAreRejected() {
        assertUnreadable(Codecs.set(Codecs.INTEGER), "92 01 01", "duplicate", "offset 3");
        assertUnreadable(Codecs.treeSet(Codecs.INTEGER), "92 01 01", "duplicate");
        assertUnreadable(Codecs.map(Codecs.INTEGER, Codecs.INTEGER), "82 01 02 01 03", "duplicate", "offset 5");
        assertUnreadable(Codecs.map(Codecs.INTEGER, Codecs.INTEGER), "82 c0 02 c0 03", "duplicate");
        assertUnreadable(
                Codecs.enumSet(DayOfWeek.class, DAY), "92 a6 4d 4f 4e 44 41 59 a6 4d 4f 4e 44 41 59", "duplicate");
    }

    @Test
    void nullIsRejectedIfTheCollectionCannotHoldIt() {
        assertUnreadable(Codecs.arrayDeque(Codecs.INTEGER), "91 c0", "ArrayDeque can't hold null");
        assertUnreadable(Codecs.priorityQueue(Codecs.INTEGER), "91 c0", "PriorityQueue can't hold null");
        assertUnreadable(Codecs.treeSet(Codecs.INTEGER), "91 c0", "TreeSet can't hold null");
        assertUnreadable(Codecs.treeMap(Codecs.INTEGER, Codecs.INTEGER), "81 c0 01", "TreeMap can't hold", "null");
    }

    @Test
    void anExceptionFromANestedCodecBecomesTheCause() {
        var failure = new IllegalStateException("no such amount");
        Codec<Integer> broken = new Codec<>() {
            @Override
            public void write(Packer out, Integer value) {}

            @Override
            public Integer read(Unpacker in) {
                throw failure;
            }
        };

        for (var codec : List.of(broken, Codecs.list(broken), Codecs.map(broken, broken))) {
            assertThatThrownBy(() -> Bytes.reader("81 01 02").unpack(codec)).isInstanceOf(CodecException.class);
        }
        assertThatThrownBy(() -> Bytes.reader("91 01").unpack(Codecs.list(broken)))
                .isInstanceOf(CodecException.class)
                .hasCause(failure)
                .hasMessageContainingAll("no such amount", "offset 1");
    }

    @Test
    void integersWidenToTheLargerTypes() {
        assertThat(Bytes.reader("05").unpack(Codecs.BIG_INTEGER)).isEqualTo(BigInteger.valueOf(5));
        assertThat(Bytes.reader("05").unpack(Codecs.BIG_DECIMAL)).isEqualTo(new BigDecimal("5"));
        assertThat(Bytes.reader("05").unpack(Codecs.DOUBLE)).isEqualTo(5.0);
    }

    @Test
    void aBigIntegerOfAnySizeIsReadAsADecimal() {
        var large = BigInteger.TWO.pow(100).negate();

        assertThat(Bytes.reader(Bytes.written(out -> Codecs.BIG_INTEGER.write(out, large)))
                        .unpack(Codecs.BIG_DECIMAL))
                .isEqualTo(new BigDecimal(large));
    }

    @Test
    void bytesAreReadAsWiderNumbers() {
        var bytes = Bytes.written(out -> Codecs.BYTE_ARRAY.write(out, new byte[] {1, -128, 127}));

        assertThat(Bytes.reader(bytes).unpack(Codecs.SHORT_ARRAY)).containsExactly(1, -128, 127);
        assertThat(Bytes.reader(bytes).unpack(Codecs.INT_ARRAY)).containsExactly(1, -128, 127);
        assertThat(Bytes.reader(bytes).unpack(Codecs.LONG_ARRAY)).containsExactly(1, -128, 127);
        assertThat(Bytes.reader(bytes).unpack(Codecs.FLOAT_ARRAY)).containsExactly(1, -128, 127);
        assertThat(Bytes.reader(bytes).unpack(Codecs.DOUBLE_ARRAY)).containsExactly(1, -128, 127);
    }

    @Test
    void aZonedTimeKeepsItsInstantWhenTheZoneRulesChange() {
        var noon = Bytes.written(out -> {
            out.packArrayHeader(4);
            out.packLong(LocalDate.of(2026, 1, 1).toEpochDay());
            out.packLong(12L * 3_600_000_000_000L);
            out.packInt(5 * 3_600);
            out.packString("Europe/Berlin");
        });

        assertThat(Bytes.reader(noon).unpack(Codecs.ZONED_DATE_TIME))
                .hasToString("2026-01-01T08:00+01:00[Europe/Berlin]");
    }

    @Test
    void aValueThatIsTooDeepToReadIsNotWritten() {
        var codec = new TreeCodec();
        assertThat(readBack(codec, Tree.deep(32))).isEqualTo(Tree.deep(32));

        assertRefused(codec, Tree.deep(33), "nesting depth of 32");
    }

    @Test
    void theMaximumDepthIsConfigurable() {
        var buffer = Unpooled.buffer();
        new TreeCodec().write(new Packer(buffer, 100), Tree.deep(100));
        var bytes = ByteBufUtil.getBytes(buffer);

        assertThat(new Unpacker(Unpooled.wrappedBuffer(bytes), 100).unpack(new TreeCodec()))
                .isEqualTo(Tree.deep(100));
        assertThatThrownBy(() -> new Unpacker(Unpooled.wrappedBuffer(bytes), 99).unpack(new TreeCodec()))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("at most 99 nested arrays and maps");
    }

    @Test
    void fieldsMayBeReorderedUnknownOrMissing() {
        var bytes = Bytes.written(out -> {
            out.packMapHeader(3);
            out.packString("note");
            out.packString("n");
            out.packString("colour");
            out.packArrayHeader(1);
            out.packMapHeader(0);
            out.packString("amount");
            out.packInt(3);
        });

        assertThat(Bytes.reader(bytes).unpack(new LineCodec())).isEqualTo(new Line(3, 0, "n"));
    }
}
