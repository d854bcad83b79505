package dev.casty.journal.tool.command;

import dev.casty.journal.tool.state.ActorState;
import dev.casty.journal.tool.state.TypedValue;
import dev.casty.runtime.durable.signature.Signatures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking each value of an imported state against the type that the file states for it.
 *
 * @param errors the values that neither their type nor a compatible successor of it can read
 * @param warnings the values that are probably mistakes, although the actor's class may accept them
 */
record ImportTypeCheck(List<String> errors, List<String> warnings) {
    /** Checks a state. {@code stored} is the one that it replaces, which may be empty. */
    static ImportTypeCheck of(ActorState stored, ActorState imported) {
        var check = new ImportTypeCheck(new ArrayList<>(), new ArrayList<>());
        Map<String, TypedValue> before = stored.typedValues();
        imported.typedValues().forEach((name, value) -> check.add(before.get(name), value));
        return check;
    }

    private void add(@Nullable TypedValue stored, TypedValue imported) {
        // The stored type only suggests the type of a value that the file doesn't describe, as the class may be newer.
        boolean isDescribed = !Signatures.withoutMarks(imported.signature()).equals(Signatures.UNKNOWN);
        var result = ValueCheck.of(
                isDescribed || stored == null
                        ? imported
                        : new TypedValue(imported.name(), stored.signature(), imported.bytes()));
        if (result.error() != null) {
            (isDescribed ? errors : warnings).add(result.error());
        }
        // These are reported even if the stored state has them too, because an earlier import may have put them there.
        warnings.addAll(result.classChanges());
        var doubts = new ArrayList<>(result.warnings());
        if (stored != null) {
            // A value that the actor has written itself needs no warning. Without such a state, every constant would
            // get one.
            var known = ValueCheck.of(stored);
            doubts.addAll(result.unverified());
            doubts.removeAll(known.warnings());
            doubts.removeAll(known.unverified());
        }
        warnings.addAll(doubts);
    }
}
