package dev.casty.runtime.durable.fields;

import dev.casty.StateException;
import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.raw.RequiredComponentException;
import dev.casty.runtime.durable.raw.SensitiveComponents;
import dev.casty.runtime.durable.raw.UnknownComponentLog;
import dev.casty.runtime.durable.raw.UnknownComponents;
import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.MarkedType;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.StateType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a stored state that the actor's class can't hold: fields that another release has added, and the stored
 * form of fields whose records have {@linkplain UnknownComponents unknown components}. Every snapshot includes it.
 * Immutable.
 *
 * @param fields by name; the behavior stack has the name {@value EntryWriter#BEHAVIORS}
 */
record UnknownData(SortedMap<String, StoredField> fields) {
    static final UnknownData NONE = new UnknownData(new TreeMap<>());

    private static final byte[] ENCODED_NULL = {(byte) 0xc0};

    /** Selects what has to be kept of the stored fields that the class lacks, or has with another type. */
    static UnknownData among(Map<String, StoredField> stored, StateType<?> type) {
        var kept = new TreeMap<>(stored);
        kept.entrySet().removeIf(each -> !isUnknown(each.getKey(), each.getValue(), type));
        return kept.isEmpty() ? NONE : new UnknownData(kept);
    }

    /** A field without marks is from before unknown fields were kept, when it counted as removed. */
    private static boolean isUnknown(String name, StoredField field, StateType<?> type) {
        var current = signature(name, type);
        if (current == null) {
            return Signatures.hasMarks(field.signature) && !type.dropped().contains(name);
        }
        var components = between(name, field, current);
        try {
            var required = components == null ? null : components.findRequired(field.whole());
            if (required != null) {
                throw new RequiredComponentException("it", required);
            }
            var unknown = components == null ? null : components.find(field.whole());
            if (unknown != null) {
                UnknownComponentLog.report(label(name, type), unknown);
            }
            return unknown != null;
        } catch (CodecException e) {
            throw new StateException(label(name, type) + " can't be read back: " + e.getMessage(), e);
        }
    }

    private static @Nullable String signature(String name, StateType<?> type) {
        int number = type.numberOf(name);
        return number >= 0
                ? type.signature(number)
                : name.equals(EntryWriter.BEHAVIORS) ? type.behaviorSignature() : null;
    }

    boolean isEmpty() {
        return fields.isEmpty();
    }

    /** Returns the names of the fields that the class lacks. */
    List<String> unknownFields(StateType<?> type) {
        return fields.keySet().stream()
                .filter(each -> signature(each, type) == null)
                .toList();
    }

    /** Describes the unknown fields that are not null, and the fields that have unknown components. */
    List<String> describe(StateType<?> type) {
        return fields.entrySet().stream()
                .filter(each -> !Arrays.equals(each.getValue().whole(), ENCODED_NULL))
                .map(each -> (signature(each.getKey(), type) == null ? "" : "a part of ") + label(each.getKey(), type))
                .toList();
    }

    /**
     * Returns the data after a handler.
     *
     * @param changed returns the new value of a field that the class has, or null if it is unchanged
     * @param isOrdered whether such a value is a list, a deque or the behavior stack
     * @throws StateException if that value has no place for an unknown component
     */
    UnknownData after(Function<String, byte @Nullable []> changed, Predicate<String> isOrdered, StateType<?> type) {
        var next = new TreeMap<>(fields);
        next.replaceAll((name, field) -> {
            var value = signature(name, type) == null ? null : changed.apply(name);
            return value == null
                    ? field
                    : carried(name, components(name, field, type), field, value, isOrdered.test(name), type);
        });
        return next.equals(fields) ? this : new UnknownData(next);
    }

    /**
     * Like {@link #after}, without the sensitive values.
     *
     * @param current returns the value of a field that the class has
     */
    UnknownData erased(Function<String, byte[]> current, StateType<?> type) {
        var next = new TreeMap<>(fields);
        next.entrySet().removeIf(each -> isSensitive(each.getValue().signature, signature(each.getKey(), type)));
        next.replaceAll((name, field) -> {
            var value = signature(name, type) == null
                    ? SensitiveComponents.erase(field.whole(), field.signature, Signatures.UNKNOWN)
                    : carried(name, components(name, field, type).erasing(), field, current.apply(name), false, type)
                            .value;
            return new StoredField(value, Signatures.with(Mark.ERASED, field.signature));
        });
        return among(next, type);
    }

    private static boolean isSensitive(String stored, @Nullable String current) {
        return MarkedType.parse(stored).is(Mark.SENSITIVE)
                || (current != null && MarkedType.parse(current).is(Mark.SENSITIVE));
    }

    private static UnknownComponents components(String name, StoredField field, StateType<?> type) {
        var current = Objects.requireNonNull(signature(name, type), "signature");
        return Objects.requireNonNull(between(name, field, current), "components");
    }

    /** The signature of the behaviors describes one element of their stack. */
    private static @Nullable UnknownComponents between(String name, StoredField field, String current) {
        return name.equals(EntryWriter.BEHAVIORS)
                ? UnknownComponents.between(Signatures.listOf(field.signature), Signatures.listOf(current))
                : UnknownComponents.between(field.signature, current);
    }

    private static StoredField carried(
            String name,
            UnknownComponents components,
            StoredField field,
            byte[] next,
            boolean isOrdered,
            StateType<?> type) {
        try {
            var stored = field.whole();
            var value = components.carry(stored, next, isOrdered);
            return field.edits.isEmpty() && Arrays.equals(value, stored)
                    ? field
                    : new StoredField(value, field.signature);
        } catch (CodecException e) {
            throw new StateException(label(name, type) + " can't be written: " + e.getMessage(), e);
        }
    }

    private static String label(String name, StateType<?> type) {
        return switch (name) {
                    case EntryWriter.BEHAVIORS -> "the behavior";
                    case StateType.CUSTOM -> "the state";
                    default -> "the field " + name;
                }
                + " of " + type.name();
    }
}
