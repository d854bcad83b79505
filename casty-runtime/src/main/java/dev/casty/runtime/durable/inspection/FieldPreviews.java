package dev.casty.runtime.durable.inspection;

import dev.casty.inspect.StateField;
import dev.casty.inspect.Value;
import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.MarkedType;
import dev.casty.runtime.durable.tracked.RawCollection;
import dev.casty.runtime.durable.tracked.edit.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Shows the fields of a {@link StoredState} to which entries are still being added. An edited collection is split into its elements
 * once, and then takes only the new edits, so each further step costs what it shows. Not thread-safe.
 */
public final class FieldPreviews {
    private final StoredState state;
    private final Map<String, Edited> edited = new HashMap<>();

    public FieldPreviews(StoredState state) {
        this.state = state;
    }

    /**
     * Returns the current values of fields or of the behaviors.
     *
     * @param sensitive the names to redact; null if the class is unknown, which redacts all values
     */
    public List<StateField> of(Set<String> names, @Nullable Set<String> sensitive) {
        var hidden = sensitive == null ? names : sensitive;
        return names.stream()
                .map(name -> new StateField(name, StateDisplay.label(state.signature(name)), valueOf(name, hidden)))
                .toList();
    }

    private Value valueOf(String name, Set<String> hidden) {
        var signature = state.signature(name);
        if (hidden.contains(name) || MarkedType.parse(signature).is(Mark.SENSITIVE)) {
            return new Value.Hidden();
        }
        try {
            var edits = state.editsOf(name);
            if (edits.isEmpty()) {
                var bytes = name.equals(StoredState.BEHAVIORS) ? state.behaviors() : state.value(name);
                return DisplayValueReader.read(bytes, signature, hidden);
            }
            var known = edited.get(name);
            if (known == null || known.firstEdit != edits.getFirst()) {
                known = new Edited(edits.getFirst());
                edited.put(name, known);
            }
            return known.show(name, edits, new Form(signature, hidden));
        } catch (RuntimeException e) {
            return StateDisplay.unreadable(e);
        }
    }

    private record Form(String signature, Set<String> hidden) {}

    /** A rendering of the first elements, which stays valid while edits change only later ones. */
    private record Shown(List<Bytes> head, Form form, Value value) {}

    /** One whole value of a collection, with the edits that have followed it so far. */
    private final class Edited {
        /** Identifies the whole value. */
        final EntrySlice firstEdit;

        private @Nullable RawCollection collection;
        private @Nullable RuntimeException failure;
        private @Nullable Shown shown;
        private int applied;

        Edited(EntrySlice firstEdit) {
            this.firstEdit = firstEdit;
        }

        Value show(String name, List<EntrySlice> edits, Form form) {
            var current = catchUp(name, edits);
            var head = current.head(DisplayValueReader.MAX_ELEMENTS);
            if (shown == null || !shown.head.equals(head) || !shown.form.equals(form)) {
                shown = new Shown(
                        head, form, DisplayValueReader.read(current.encode(head), form.signature, form.hidden));
            }
            return switch (shown.value) {
                case Value.Items items ->
                    new Value.Items(
                            items.values(), current.size() - items.values().size());
                case Value.Entries all ->
                    new Value.Entries(
                            all.entries(), current.size() - all.entries().size());
                default -> shown.value;
            };
        }

        private RawCollection catchUp(String name, List<EntrySlice> edits) {
            if (failure != null) {
                throw failure;
            }
            try {
                var current = collection == null ? RawCollection.of(state.requireBase(name)) : collection;
                collection = current;
                for (; applied < edits.size(); applied++) {
                    current.apply(edits.get(applied).bytes());
                }
                return current;
            } catch (RuntimeException e) {
                failure = e;
                throw e;
            }
        }
    }
}
