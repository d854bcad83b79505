package dev.casty.inspect;

import java.util.List;

/**
 * A value in a form that is suitable for display. A large value is truncated, with a count of what was omitted.
 *
 * @since 0.1.0
 */
public sealed interface Value {
    /**
     * A string.
     *
     * @param omitted the number of characters that were truncated
     */
    record Text(String text, int omitted) implements Value {}

    /** A scalar that is displayed without quotes, such as a number, a boolean, a date or null. */
    record Literal(String text) implements Value {}

    /**
     * An array or a collection.
     *
     * @param omitted the number of elements that were truncated
     */
    record Items(List<Value> values, long omitted) implements Value {
        public Items {
            values = List.copyOf(values);
        }
    }

    /**
     * A map, or a record with its components.
     *
     * @param omitted the number of entries that were truncated
     */
    record Entries(List<Entry> entries, long omitted) implements Value {
        public Entries {
            entries = List.copyOf(entries);
        }
    }

    /** An entry of a map, or a component of a record. */
    record Entry(Value key, Value value) {}

    /** A value that is redacted because it is annotated with {@link dev.casty.annotation.Sensitive}. */
    record Hidden() implements Value {}
}
