package dev.casty.processor.evolution;

import dev.casty.processor.schema.SchemaType;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Classifies JDK container types, and decides which of them can be read as which others. */
enum ContainerKind {
    /** Not a container. */
    NONE,
    OPTIONAL,
    /** Any collection or array that is not covered by another constant. */
    LIST,
    SET,
    MAP,
    /** A {@code byte[]}, which has its own binary encoding. */
    BYTES;

    /** The array types that can also read a {@code byte[]}. */
    private static final Set<String> WIDER_THAN_BYTES = Set.of("short[]", "int[]", "long[]", "float[]", "double[]");

    /** The interfaces whose edits may be journaled individually. */
    private static final List<String> RECORDED = List.of("Map", "List", "Set", "Deque");

    static ContainerKind of(SchemaType type) {
        var name = type.name();
        if (type.text().equals("byte[]")) {
            return BYTES;
        }
        if (name.startsWith("Optional")) {
            return OPTIONAL;
        }
        if (type.arguments().isEmpty() || name.equals("ReplyTo")) {
            return NONE;
        }
        return name.endsWith("Map") ? MAP : name.endsWith("Set") ? SET : LIST;
    }

    /** Whether the collection sorts its elements or keys. */
    static boolean isSorted(SchemaType type) {
        return type.name().matches("(Sorted|Navigable|Tree)(Set|Map)|PriorityQueue");
    }

    /** Returns the element types, or the key and value types. */
    static List<SchemaType> contents(SchemaType type) {
        return type.name().startsWith("Optional") && type.arguments().isEmpty()
                ? List.of(SchemaType.parse(
                        type.name().substring("Optional".length()).toLowerCase(Locale.ROOT)))
                : type.arguments();
    }

    /** Returns whether one container can be read as another, not considering their element types. */
    static boolean areReadable(SchemaType written, SchemaType read) {
        var from = of(written);
        var to = of(read);
        return switch (to) {
            case BYTES, MAP -> from == to;
            case OPTIONAL -> from == OPTIONAL;
            case SET -> from == OPTIONAL || from == SET;
            case LIST ->
                from == OPTIONAL
                        || from == SET
                        || from == LIST
                        || (from == BYTES && WIDER_THAN_BYTES.contains(read.text()));
            case NONE -> false;
        };
    }

    /** Returns whether edits that were journaled for the old collection type can't be replayed on the new one. */
    static boolean losesEdits(SchemaType written, SchemaType read) {
        return RECORDED.contains(written.name()) && !read.name().endsWith(written.name());
    }
}
