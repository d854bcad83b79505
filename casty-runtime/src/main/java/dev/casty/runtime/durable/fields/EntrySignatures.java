package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.signature.JoinedSignatures;
import dev.casty.runtime.durable.signature.Signatures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Matches the values of an entry that is being read with their type signatures. The entry stores the signatures, if it
 * has any, as one string in the order of the values.
 */
final class EntrySignatures {
    private final List<Value> values = new ArrayList<>();

    /**
     * A value that was read.
     *
     * @param expected the signature if the type is unchanged, which avoids parsing
     * @param callback receives the stored signature
     */
    private record Value(String expected, Consumer<String> callback) {}

    void add(String expected, Consumer<String> callback) {
        values.add(new Value(expected, callback));
    }

    /** Adds a value whose signature is ignored. */
    void skip() {
        add(Signatures.UNKNOWN, _ -> {});
    }

    /** Splits the signatures, and passes each to its value's callback. */
    void distribute(JoinedSignatures signatures) {
        var found = signatures.split(values.stream().map(Value::expected).toList());
        for (int i = 0; i < found.size(); i++) {
            values.get(i).callback().accept(found.get(i));
        }
    }
}
