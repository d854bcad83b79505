package dev.casty.tests.collections;

import dev.casty.annotation.EncodedBy;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The kinds of elements, each with a number that orders them and a payload. */
public enum ElementKind {
    VALUE("String"),
    RECORD_WITH_LIST("Order"),
    RECORD_WITH_BYTES("Packet"),
    MUTABLE_CLASS("Counter"),
    NESTED_COLLECTION("List<String>"),
    RECORD_WITH_MAP("Tagged"),
    COPYING_ACCESSOR("Guarded");

    final String type;

    ElementKind(String type) {
        this.type = type;
    }

    /** An element that a sorted collection can hold. */
    public interface Numbered extends Comparable<Numbered> {
        int number();

        @Override
        default int compareTo(Numbered other) {
            return Integer.compare(number(), other.number());
        }
    }

    public record Order(int number, List<String> lines) implements Numbered {}

    public record Tagged(int number, Map<String, Set<String>> tags) implements Numbered {}

    @SuppressWarnings("ArrayRecordComponent")
    public record Packet(int number, byte[] payload) implements Numbered {
        @Override
        public String toString() {
            return number + ":" + Arrays.hashCode(payload);
        }
    }

    /** Looks immutable to its codec. */
    public record Guarded(int number, List<String> lines) implements Numbered {
        @Override
        public List<String> lines() {
            return List.copyOf(lines);
        }
    }

    @EncodedBy(CounterCodec.class)
    public static final class Counter implements Numbered {
        private final int number;
        private String text;

        Counter(int number, String text) {
            this.number = number;
            this.text = text;
        }

        @Override
        public int number() {
            return number;
        }

        @Override
        public String toString() {
            return number + ":" + text;
        }
    }

    public static final class CounterCodec implements Codec<Counter> {
        @Override
        public void write(Packer out, Counter value) {
            out.packArrayHeader(2);
            out.packInt(value.number);
            out.packString(value.text);
        }

        @Override
        public Counter read(Unpacker in) {
            in.unpackArrayHeader();
            return new Counter(in.unpackInt(), in.unpackString());
        }
    }

    /** Creates an element. {@code isFrozen} selects {@code List.of} and its relatives for its collections. */
    Object create(int number, int bytes, boolean isFrozen) {
        var text = (1_000_000_000 + number) + "x".repeat(bytes);
        var lines = isFrozen ? List.of(text) : new ArrayList<>(List.of(text));
        return switch (this) {
            case VALUE -> text;
            case RECORD_WITH_LIST -> new Order(number, lines);
            case RECORD_WITH_BYTES -> new Packet(number, text.getBytes(StandardCharsets.UTF_8));
            case MUTABLE_CLASS -> new Counter(number, text);
            case NESTED_COLLECTION -> lines;
            case RECORD_WITH_MAP ->
                new Tagged(number, Map.of("all", isFrozen ? Set.of(text) : new LinkedHashSet<>(lines)));
            case COPYING_ACCESSOR -> new Guarded(number, lines);
        };
    }

    /** Whether an element equals a recovered copy of itself, and changes its hash code when it is modified. */
    boolean hasValueEquality() {
        return this != RECORD_WITH_BYTES && this != MUTABLE_CLASS;
    }

    /** Modifies an element in place, if it allows that. */
    @SuppressWarnings("unchecked")
    static void mutate(Object element, int salt) {
        switch (element) {
            case Order order -> mutate(order.lines, salt);
            case Guarded guarded -> mutate(guarded.lines, salt);
            case Tagged tagged
            when tagged.tags instanceof HashMap && salt % 2 == 0 -> tagged.tags.put("other", Set.of("" + salt));
            case Tagged tagged -> mutate(tagged.tags.getOrDefault("all", Set.of()), salt);
            case Packet packet -> packet.payload[0]++;
            case Counter counter -> counter.text += "+";
            case ArrayList<?> list -> ((List<String>) list).add("" + salt);
            case HashSet<?> set -> ((Set<String>) set).add("" + salt);
            default -> {}
        }
    }
}
