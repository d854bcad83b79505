package dev.casty.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Codecs for JDK types. A deserialized value is equal to the original. All codecs are stateless and thread-safe.
 *
 * <p>A collection is encoded as a MessagePack array and a map as a MessagePack map, both in iteration order. Elements,
 * keys and values may be null if the class permits it. If the declared type is an interface, the value is read as a
 * standard implementation that preserves the order.
 *
 * <p>Comparators are not serialized, but {@link String#CASE_INSENSITIVE_ORDER} and the natural order of
 * {@code BigDecimal} are restored, even behind an unmodifiable view. A sorted collection in
 * reverse order keeps its iteration order if it is declared as an unsorted interface, such as {@code Map}.
 *
 * <p>Writing a sorted collection with any other comparator throws a {@link CodecException}, and so does reading a
 * duplicate set element or map key.
 *
 * @since 0.1.0
 */
@SuppressWarnings({"NonApiType", "JdkObsolete"}) // users declare fields of these types
public final class Codecs {
    private static final int UUID_BYTES = 2 * Long.BYTES;

    /** Encodes a {@code Boolean} as a boolean. */
    public static final Codec<Boolean> BOOLEAN = of(Packer::packBoolean, Unpacker::unpackBoolean);

    /** Encodes a {@code Byte} as an integer. */
    public static final Codec<Byte> BYTE = of((out, value) -> out.packInt(value), Unpacker::unpackByte);

    /** Encodes a {@code Short} as an integer. */
    public static final Codec<Short> SHORT = of((out, value) -> out.packInt(value), Unpacker::unpackShort);

    /** Encodes a {@code Character} as an integer: its UTF-16 code unit. */
    public static final Codec<Character> CHARACTER = of((out, value) -> out.packInt(value), Unpacker::unpackChar);

    /** Encodes an {@code Integer} as an integer. */
    public static final Codec<Integer> INTEGER = of(Packer::packInt, Unpacker::unpackInt);

    /** Encodes a {@code Long} as an integer. */
    public static final Codec<Long> LONG = of(Packer::packLong, Unpacker::unpackLong);

    /** Encodes a {@code Float} as a 32-bit float, preserving its exact bits. */
    public static final Codec<Float> FLOAT = of(Packer::packFloat, Unpacker::unpackFloat);

    /** Encodes a {@code Double} as a 64-bit float, preserving its exact bits. */
    public static final Codec<Double> DOUBLE = of(Packer::packDouble, Unpacker::unpackDouble);

    /** Encodes a {@code String} as described in {@link Packer#packString}. */
    public static final Codec<String> STRING = of(Packer::packString, Unpacker::unpackString);

    /**
     * Encodes a {@code BigInteger} as an integer if it fits in a {@code long}, and otherwise as two's-complement binary
     * data of at most 8,192 bytes.
     */
    public static final Codec<BigInteger> BIG_INTEGER = of(BigNumbers::write, BigNumbers::readInteger);

    /**
     * Encodes a {@code BigDecimal} as {@code [unscaled value, scale]}. The unscaled value is encoded as by
     * {@link #BIG_INTEGER}, and the scale must be between -20,000 and 20,000.
     */
    public static final Codec<BigDecimal> BIG_DECIMAL = of(BigNumbers::write, BigNumbers::readDecimal);

    /** Encodes a {@code URI} as a string. */
    public static final Codec<URI> URI =
            of((out, value) -> out.packString(value.toString()), in -> java.net.URI.create(in.unpackString()));

    /** Encodes a {@code UUID} as 16 bytes of binary data. */
    public static final Codec<UUID> UUID = of(Codecs::writeUuid, Codecs::readUuid);

    /** Encodes an empty optional as {@code []} and a present value as {@code [value]}. */
    public static final Codec<OptionalInt> OPTIONAL_INT = of(Optionals::write, Optionals::readInt);

    /** Encodes an empty optional as {@code []} and a present value as {@code [value]}. */
    public static final Codec<OptionalLong> OPTIONAL_LONG = of(Optionals::write, Optionals::readLong);

    /** Encodes an empty optional as {@code []} and a present value as {@code [value]}. */
    public static final Codec<OptionalDouble> OPTIONAL_DOUBLE = of(Optionals::write, Optionals::readDouble);

    /** Encodes a {@code Duration} as {@code [seconds, nanoseconds]}. */
    public static final Codec<Duration> DURATION = ofTuple(2, Times::write, Times::readDuration);

    /** Encodes an {@code Instant} as {@code [epoch second, nanoseconds]}. */
    public static final Codec<Instant> INSTANT = ofTuple(2, Times::write, Times::readInstant);

    /** Encodes a {@code LocalDate} as an integer: its epoch day. */
    public static final Codec<LocalDate> LOCAL_DATE = of(Times::write, Times::readLocalDate);

    /** Encodes a {@code LocalDateTime} as {@code [epoch day, nanosecond of day]}. */
    public static final Codec<LocalDateTime> LOCAL_DATE_TIME = ofTuple(2, Times::write, Times::readLocalDateTime);

    /** Encodes a {@code LocalTime} as an integer: its nanosecond of day. */
    public static final Codec<LocalTime> LOCAL_TIME = of(Times::write, Times::readLocalTime);

    /** Encodes a {@code MonthDay} as {@code [month, day]}. */
    public static final Codec<MonthDay> MONTH_DAY = ofTuple(2, Times::write, Times::readMonthDay);

    /** Encodes an {@code OffsetDateTime} as {@code [epoch day, nanosecond of day, offset in seconds]}. */
    public static final Codec<OffsetDateTime> OFFSET_DATE_TIME = ofTuple(3, Times::write, Times::readOffsetDateTime);

    /** Encodes an {@code OffsetTime} as {@code [nanosecond of day, offset in seconds]}. */
    public static final Codec<OffsetTime> OFFSET_TIME = ofTuple(2, Times::write, Times::readOffsetTime);

    /** Encodes a {@code Period} as {@code [years, months, days]}. */
    public static final Codec<Period> PERIOD = ofTuple(3, Times::write, Times::readPeriod);

    /** Encodes a {@code Year} as an integer. */
    public static final Codec<Year> YEAR =
            of((out, value) -> out.packInt(value.getValue()), in -> Year.of(in.unpackInt()));

    /** Encodes a {@code YearMonth} as {@code [year, month]}. */
    public static final Codec<YearMonth> YEAR_MONTH = ofTuple(2, Times::write, Times::readYearMonth);

    /** Encodes a {@code ZoneId} as a string: its id. */
    public static final Codec<ZoneId> ZONE_ID = of(Times::writeZone, Times::readZone);

    /** Encodes a {@code ZoneOffset} as an integer: its total seconds. */
    public static final Codec<ZoneOffset> ZONE_OFFSET = of(Times::write, Times::readZoneOffset);

    /**
     * Encodes a {@code ZonedDateTime} as {@code [epoch day, nanosecond of day, offset in seconds, zone id]}. If the
     * zone's rules change before the value is read, the instant is preserved and the local time is adjusted.
     */
    public static final Codec<ZonedDateTime> ZONED_DATE_TIME = ofTuple(4, Times::write, Times::readZonedDateTime);

    /** Encodes a {@code boolean[]} as an array of booleans. */
    public static final Codec<boolean[]> BOOLEAN_ARRAY = of(PrimitiveArrays::write, PrimitiveArrays::readBooleans);

    /** Encodes a {@code byte[]} as binary data. */
    public static final Codec<byte[]> BYTE_ARRAY = of(Packer::packBinary, Unpacker::unpackBinary);

    /** Encodes the array as a MessagePack array of integers. */
    public static final Codec<short[]> SHORT_ARRAY = of(PrimitiveArrays::write, PrimitiveArrays::readShorts);

    /** Encodes the array as a MessagePack array of integers. */
    public static final Codec<char[]> CHAR_ARRAY = of(PrimitiveArrays::write, PrimitiveArrays::readChars);

    /** Encodes the array as a MessagePack array of integers. */
    public static final Codec<int[]> INT_ARRAY = of(PrimitiveArrays::write, PrimitiveArrays::readInts);

    /** Encodes the array as a MessagePack array of integers. */
    public static final Codec<long[]> LONG_ARRAY = of(PrimitiveArrays::write, PrimitiveArrays::readLongs);

    /** Encodes a {@code float[]} as an array of 32-bit floats. */
    public static final Codec<float[]> FLOAT_ARRAY = of(PrimitiveArrays::write, PrimitiveArrays::readFloats);

    /** Encodes a {@code double[]} as an array of 64-bit floats. */
    public static final Codec<double[]> DOUBLE_ARRAY = of(PrimitiveArrays::write, PrimitiveArrays::readDoubles);

    private Codecs() {}

    private static <T> Codec<T> of(BiConsumer<Packer, T> writing, Function<Unpacker, T> reading) {
        return new FunctionalCodec<>(writing, reading);
    }

    /** Returns a codec that stores a fixed number of components as an array. */
    private static <T> Codec<T> ofTuple(int size, BiConsumer<Packer, T> writing, Function<Unpacker, T> reading) {
        return of(
                (out, value) -> {
                    out.enterArray(size);
                    writing.accept(out, value);
                    out.leave();
                },
                in -> {
                    in.enterArray(size);
                    T value = reading.apply(in);
                    in.leave();
                    return value;
                });
    }

    private static <E, C extends Collection<E>> Codec<C> ofElements(Codec<E> element, IntFunction<C> make) {
        return of((out, value) -> Sequences.write(out, value, element), in -> Sequences.read(in, element, make));
    }

    /** Like {@link #ofElements}, for a declared type whose value may be a sorted set. */
    private static <E, C extends Collection<E>> Codec<C> ofAnyElements(Codec<E> element, IntFunction<C> make) {
        return of((out, value) -> Sequences.writeAny(out, value, element), in -> Sequences.readAny(in, element, make));
    }

    private static <K, V, M extends Map<K, V>> Codec<M> ofEntries(Codec<K> key, Codec<V> value, IntFunction<M> make) {
        return of((out, map) -> Entries.write(out, map, key, value), in -> Entries.read(in, key, value, make));
    }

    private static void writeUuid(Packer out, UUID value) {
        out.packBinaryHeader(UUID_BYTES);
        out.buffer().writeLong(value.getMostSignificantBits());
        out.buffer().writeLong(value.getLeastSignificantBits());
    }

    private static UUID readUuid(Unpacker in) {
        int length = in.unpackBinaryHeader();
        if (length != UUID_BYTES) {
            throw in.failure("expected a UUID of " + UUID_BYTES + " bytes, found " + length);
        }
        return new UUID(in.readLong(), in.readLong());
    }

    /**
     * Returns a codec that encodes enum constants by name, so that they can be reordered. Reading an unknown name
     * throws a {@link CodecException} that lists the known names.
     */
    public static <E extends Enum<E>> Codec<E> enumeration(Class<E> type, E[] values) {
        return enumeration(type, values, Arrays.stream(values).map(Enum::name).toArray(String[]::new));
    }

    /**
     * Returns a codec that encodes enum constants by the given names, which correspond to {@code values} by position.
     */
    public static <E extends Enum<E>> Codec<E> enumeration(Class<E> type, E[] values, String... names) {
        return new EnumCodec<>(type, values, names);
    }

    /**
     * Wraps an application's codec so that it throws a {@link CodecException} unless it writes exactly one non-nil
     * value and reads exactly one value.
     */
    public static <T> Codec<T> checked(Codec<T> codec) {
        return new CheckedCodec<>(codec);
    }

    /**
     * Returns the generated codec of a record, or one that always fails if the record has gained components since the
     * codec was generated. That happens when the record comes from a jar that has been replaced. For generated code.
     */
    public static <T> Codec<T> ofRecord(Class<?> record, int components, Codec<T> generated) {
        int actual = RecordFile.of(record).map(RecordFile::components).orElse(components);
        if (actual <= components) {
            return generated;
        }
        var problem = record.getName() + " has " + actual + " components, but its codec was generated for " + components
                + ". Compile the actors that use it again";
        return of(
                (out, value) -> {
                    throw new CodecException(problem);
                },
                in -> {
                    throw new CodecException(problem);
                });
    }

    /**
     * Returns whether the accessors of all these records are known to return the components themselves. An accessor
     * that returns a copy would hide from a codec that the component is mutable. For generated code.
     */
    public static boolean havePlainAccessors(Class<?>... records) {
        return Arrays.stream(records)
                .allMatch(each -> RecordFile.of(each)
                        .filter(RecordFile::hasPlainAccessors)
                        .isPresent());
    }

    /**
     * Returns a codec for a type without fields, which is encoded as an empty map. Reading skips any entries that
     * another version of the type has written. The map doesn't count toward the nesting limit.
     */
    public static <T> Codec<T> empty(Supplier<T> make) {
        return of((out, value) -> out.packMapHeader(0), in -> {
            for (int left = in.unpackMapHeader(); left > 0; left--) {
                in.unpackKey();
                in.skip();
            }
            return make.get();
        });
    }

    /**
     * Returns a codec that encodes an {@code Optional} as {@code []} or {@code [value]}, so that an empty optional is
     * distinct from null.
     */
    public static <T> Codec<Optional<T>> optional(Codec<T> value) {
        return of((out, optional) -> Optionals.write(out, optional, value), in -> Optionals.read(in, value));
    }

    /** Returns a codec for an object array. {@code make} allocates an array of a given length. */
    public static <T> Codec<T[]> array(Codec<T> component, IntFunction<T[]> make) {
        return of(
                (out, value) -> Sequences.writeArray(out, value, component),
                in -> Sequences.readArray(in, component, make));
    }

    /** Returns a codec that reads the elements into an {@code ArrayList}. */
    public static <E> Codec<Collection<E>> collection(Codec<E> element) {
        return ofAnyElements(element, ArrayList::new);
    }

    /** Returns a codec that reads the elements into an {@code ArrayList}. */
    public static <E> Codec<SequencedCollection<E>> sequencedCollection(Codec<E> element) {
        return of(
                (out, value) -> Sequences.writeSequenced(out, value, element),
                in -> Sequences.readAny(in, element, ArrayList::new));
    }

    /** Returns a codec that reads the elements into an {@code ArrayList}. */
    public static <E> Codec<List<E>> list(Codec<E> element) {
        return ofElements(element, ArrayList::new);
    }

    /** Returns a codec for this collection class. */
    public static <E> Codec<ArrayList<E>> arrayList(Codec<E> element) {
        return ofElements(element, ArrayList::new);
    }

    /** Returns a codec for this collection class. */
    public static <E> Codec<LinkedList<E>> linkedList(Codec<E> element) {
        return ofElements(element, capacity -> new LinkedList<>());
    }

    /** Returns a codec that reads the elements into a {@code LinkedHashSet}. */
    public static <E> Codec<Set<E>> set(Codec<E> element) {
        return ofAnyElements(element, LinkedHashSet::newLinkedHashSet);
    }

    /** Returns a codec that reads the elements into a {@code LinkedHashSet}. */
    public static <E> Codec<SequencedSet<E>> sequencedSet(Codec<E> element) {
        return ofAnyElements(element, LinkedHashSet::newLinkedHashSet);
    }

    /** Returns a codec that reads the elements into a {@code TreeSet}. */
    public static <E> Codec<SortedSet<E>> sortedSet(Codec<E> element) {
        return of(
                (out, value) -> Sequences.writeSorted(out, value, value.comparator(), element),
                in -> Sequences.readSorted(in, element, TreeSet::new));
    }

    /** Returns a codec that reads the elements into a {@code TreeSet}. */
    public static <E> Codec<NavigableSet<E>> navigableSet(Codec<E> element) {
        return of(
                (out, value) -> Sequences.writeSorted(out, value, value.comparator(), element),
                in -> Sequences.readSorted(in, element, TreeSet::new));
    }

    /** Returns a codec that reads the elements into a {@code LinkedHashSet}. */
    public static <E> Codec<HashSet<E>> hashSet(Codec<E> element) {
        return ofElements(element, LinkedHashSet::newLinkedHashSet);
    }

    /** Returns a codec for this collection class. */
    public static <E> Codec<LinkedHashSet<E>> linkedHashSet(Codec<E> element) {
        return ofElements(element, LinkedHashSet::newLinkedHashSet);
    }

    /** Returns a codec for this collection class. */
    public static <E> Codec<TreeSet<E>> treeSet(Codec<E> element) {
        return of(
                (out, value) -> Sequences.writeSorted(out, value, value.comparator(), element),
                in -> Sequences.readSorted(in, element, TreeSet::new));
    }

    /**
     * Returns a codec that reads the elements into an {@code ArrayDeque}, or into a {@code LinkedList} if one of them
     * is null. It refuses to write a {@code PriorityQueue}, which would lose its ordering.
     */
    public static <E> Codec<Queue<E>> queue(Codec<E> element) {
        return of((out, value) -> Sequences.writeQueue(out, value, element), in -> Sequences.readDeque(in, element));
    }

    /**
     * Returns a codec that reads the elements into an {@code ArrayDeque}, or into a {@code LinkedList} if one of them
     * is null.
     */
    public static <E> Codec<Deque<E>> deque(Codec<E> element) {
        return of((out, value) -> Sequences.write(out, value, element), in -> Sequences.readDeque(in, element));
    }

    /** Returns a codec for this collection class. */
    public static <E> Codec<ArrayDeque<E>> arrayDeque(Codec<E> element) {
        return ofElements(element, ArrayDeque::new);
    }

    /** Returns a codec for this collection class. */
    public static <E> Codec<PriorityQueue<E>> priorityQueue(Codec<E> element) {
        return of(
                (out, value) -> Sequences.writeSorted(out, value, value.comparator(), element),
                in -> Sequences.readSorted(in, element, PriorityQueue::new));
    }

    /** Returns a codec that encodes an {@code EnumSet} as an array of its constants. */
    public static <E extends Enum<E>> Codec<EnumSet<E>> enumSet(Class<E> type, Codec<E> element) {
        return ofElements(element, capacity -> EnumSet.noneOf(type));
    }

    /** Returns a codec that reads the entries into a {@code LinkedHashMap}. */
    public static <K, V> Codec<Map<K, V>> map(Codec<K> key, Codec<V> value) {
        return of(
                (out, map) -> Entries.writeAny(out, map, key, value),
                in -> Entries.readAny(in, key, value, LinkedHashMap::newLinkedHashMap));
    }

    /** Returns a codec that reads the entries into a {@code LinkedHashMap}. */
    public static <K, V> Codec<SequencedMap<K, V>> sequencedMap(Codec<K> key, Codec<V> value) {
        return of(
                (out, map) -> Entries.writeAny(out, map, key, value),
                in -> Entries.readAny(in, key, value, LinkedHashMap::newLinkedHashMap));
    }

    /** Returns a codec that reads the entries into a {@code TreeMap}. */
    public static <K, V> Codec<SortedMap<K, V>> sortedMap(Codec<K> key, Codec<V> value) {
        return of((out, map) -> Entries.writeSorted(out, map, key, value), in -> Entries.readSorted(in, key, value));
    }

    /** Returns a codec that reads the entries into a {@code TreeMap}. */
    public static <K, V> Codec<NavigableMap<K, V>> navigableMap(Codec<K> key, Codec<V> value) {
        return of((out, map) -> Entries.writeSorted(out, map, key, value), in -> Entries.readSorted(in, key, value));
    }

    /** Returns a codec that reads the entries into a {@code LinkedHashMap}. */
    public static <K, V> Codec<HashMap<K, V>> hashMap(Codec<K> key, Codec<V> value) {
        return ofEntries(key, value, LinkedHashMap::newLinkedHashMap);
    }

    /** Returns a codec for this map class. */
    public static <K, V> Codec<LinkedHashMap<K, V>> linkedHashMap(Codec<K> key, Codec<V> value) {
        return ofEntries(key, value, LinkedHashMap::newLinkedHashMap);
    }

    /** Returns a codec for this map class. */
    public static <K, V> Codec<TreeMap<K, V>> treeMap(Codec<K> key, Codec<V> value) {
        return of((out, map) -> Entries.writeSorted(out, map, key, value), in -> Entries.readSorted(in, key, value));
    }

    /** Returns a codec for this map class. */
    public static <K extends Enum<K>, V> Codec<EnumMap<K, V>> enumMap(Class<K> type, Codec<K> key, Codec<V> value) {
        return ofEntries(key, value, capacity -> new EnumMap<>(type));
    }
}
