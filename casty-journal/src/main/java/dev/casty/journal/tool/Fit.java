package dev.casty.journal.tool;

import dev.casty.codec.ValueType;
import java.util.Map;

/**
 * Checks that an imported state matches the class name and field types of the state that it replaces. The actor's class
 * isn't available to the tool, so the stored state stands in for it.
 */
record Fit(ActorState before, ActorState after) {
    /** Describes the first mismatch, as text to follow the actor's path. Returns an empty string if there is none. */
    String misfit() {
        if (before.type().isEmpty()) {
            return ""; // the actor was created but never changed
        } else if (!before.type().equals(after.type())) {
            return "is a " + Text.printable(before.type()) + ", and the file has the state of a "
                    + Text.printable(after.type());
        }
        var known = before.kinds();
        for (var each : after.kinds().entrySet()) {
            var misfit = misfit(each, known);
            if (!misfit.isEmpty()) {
                return misfit
                        + ". If the class has changed, run the actor with the new class first, or `delete` its state"
                        + " before importing";
            }
        }
        return "";
    }

    private static String misfit(Map.Entry<String, ValueType> field, Map<String, ValueType> known) {
        var name = Text.printable(field.getKey());
        var kind = known.get(field.getKey());
        if (kind == null) {
            return "has no field " + name + Nearest.hint(field.getKey(), known.keySet());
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
