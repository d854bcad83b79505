package dev.casty.processor.evolution;

import static java.util.Map.entry;

import dev.casty.processor.schema.SchemaType;
import java.util.Map;
import java.util.Set;

/** Decides which JDK value types can be read as which others. A conversion counts only if it works for every value. */
final class ValueConversions {
    private static final Map<String, String> BOXES = Map.of(
            "boolean", "Boolean",
            "byte", "Byte",
            "short", "Short",
            "char", "Character",
            "int", "Integer",
            "long", "Long",
            "float", "Float",
            "double", "Double");

    /** The lossless widening conversions of each numeric type. */
    private static final Map<String, Set<String>> WIDER = Map.ofEntries(
            entry("Byte", Set.of("Short", "Integer", "Long", "Float", "Double", "BigInteger", "BigDecimal")),
            entry("Short", Set.of("Integer", "Long", "Float", "Double", "BigInteger", "BigDecimal")),
            entry("Character", Set.of("Integer", "Long", "Float", "Double", "BigInteger", "BigDecimal")),
            entry("Integer", Set.of("Long", "Double", "BigInteger", "BigDecimal")),
            entry("Long", Set.of("BigInteger", "BigDecimal")),
            entry("BigInteger", Set.of("BigDecimal")),
            entry("Float", Set.of("Double")));

    /** The types that are serialized as strings. */
    private static final Set<String> TEXTS = Set.of("URI", "ZoneId");

    private static final Set<String> NOT_COMPARABLE =
            Set.of("Period", "ZoneId", "ref", "ActorRef", "UnionRef", "Recipient", "ReplyTo");

    private static final String TEXT = "String";

    private ValueConversions() {}

    /** Returns whether every value of the stored type can be read as the current type. */
    static boolean areReadable(SchemaType written, SchemaType read) {
        var from = boxed(written);
        var to = boxed(read);
        return from.equals(to)
                || WIDER.getOrDefault(from, Set.of()).contains(to)
                || (TEXTS.contains(from) && to.equals(TEXT));
    }

    /** Returns whether nodes of the previous version try to read the new type. */
    static boolean areReadableBack(SchemaType written, SchemaType read) {
        return !boxed(written).equals("Character") || boxed(read).equals("Character");
    }

    /** Returns whether stored values may be null although the current type is primitive. */
    static boolean losesNull(SchemaType written, SchemaType read) {
        return BOXES.containsKey(read.text()) && !BOXES.containsKey(written.text());
    }

    static boolean lacksOrder(SchemaType type) {
        return NOT_COMPARABLE.contains(type.name());
    }

    static boolean isPrimitive(SchemaType type) {
        return BOXES.containsKey(type.text());
    }

    private static String boxed(SchemaType type) {
        return BOXES.getOrDefault(type.text(), type.text());
    }
}
