package dev.casty.journal.tool.command;

import dev.casty.codec.ValueType;
import dev.casty.journal.tool.console.Suggestions;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.state.ActorState;
import dev.casty.runtime.durable.inspection.ReservedFields;
import java.util.Map;

/**
 * Checks that an imported state matches the class name and field types of the state that it replaces. The actor's class
 * isn't available to the tool, so the stored state stands in for it.
 */
record ImportCheck(ActorState stored, ActorState imported) {
    /** Describes the first mismatch, as text to follow the actor's path. Returns an empty string if there is none. */
    String mismatch() {
        if (stored.type().isEmpty() || stored.isTombstone()) {
            return ""; // the actor was created but never changed, or has been deleted
        } else if (!stored.type().equals(imported.type())) {
            return "is a " + Text.printable(stored.type()) + ", and the file has the state of a "
                    + Text.printable(imported.type());
        }
        var storedTypes = stored.fieldTypes();
        for (var each : imported.fieldTypes().entrySet()) {
            var mismatch = mismatch(each, storedTypes);
            if (!mismatch.isEmpty()) {
                return mismatch
                        + ". If the class has changed, run the actor with the new class first, or `delete` its state"
                        + " before importing";
            }
        }
        return "";
    }

    private static String mismatch(Map.Entry<String, ValueType> field, Map<String, ValueType> storedTypes) {
        var name = Text.printable(field.getKey());
        var kind = storedTypes.get(field.getKey());
        if (ReservedFields.KEYS.contains(field.getKey())) {
            return ""; // these parts come and go
        } else if (kind == null) {
            return "has no field " + name + Suggestions.hint(field.getKey(), storedTypes.keySet());
        } else if (kind != ValueType.NIL
                && field.getValue() != ValueType.NIL
                && !nameOf(kind).equals(nameOf(field.getValue()))) {
            return "has " + nameOf(kind) + " in the field " + name + ", and the file has " + nameOf(field.getValue());
        }
        return "";
    }

    private static String nameOf(ValueType kind) {
        return switch (kind) {
            case NIL -> "null";
            case BOOLEAN -> "true or false";
            case INTEGER, FLOAT, DOUBLE -> "a number";
            case STRING -> "a string";
            case BINARY -> "binary data";
            case ARRAY -> "an array";
            case MAP -> "a map";
            case EXTENSION -> "an extension type";
        };
    }
}
