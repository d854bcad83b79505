package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.tracked.edit.Bytes;
import dev.casty.runtime.durable.tracked.edit.EditReader;
import dev.casty.runtime.durable.tracked.edit.IndexedEdit;
import dev.casty.runtime.durable.tracked.edit.SetEdit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Replays edits on the encoded elements of any collection that is stored as an array. It accepts the edits of lists and
 * those of sets in any mix, because a field that is declared as a {@code Collection} may hold either.
 */
final class RawElements {

    /** For so few values, a search is faster than hashing every element. */
    private static final int MAX_SEARCHED_REMOVALS = 8;

    private final List<Bytes> elements;

    /** How many leading elements are gone. Removing them one at a time would take quadratic time for a queue. */
    private int head;

    /** How often each value has been removed, which is also applied in bulk. */
    private final Map<Bytes, Integer> removals = new HashMap<>();

    RawElements(List<Bytes> elements) {
        this.elements = elements;
    }

    void replayNext(EditReader in, Codec<Bytes> codec) {
        int opcode = in.opcode();
        switch (opcode) {
            case IndexedEdit.APPEND -> elements.add(in.value(codec));
            case SetEdit.REMOVE -> removals.merge(in.value(codec), 1, Integer::sum);
            case IndexedEdit.REMOVE -> remove(in.indexes(current().size()));
            default -> TrackedRootList.replay(opcode, in, current(), codec);
        }
    }

    private void remove(int[] indexes) {
        if (indexes[indexes.length - 1] == indexes.length - 1) {
            head += indexes.length;
        } else {
            TrackedRootList.remove(current(), indexes);
        }
    }

    /** Returns a modifiable view of the elements after all edits so far. */
    List<Bytes> current() {
        var current = elements.subList(head, elements.size());
        if (removals.size() <= MAX_SEARCHED_REMOVALS) {
            removals.entrySet().removeIf(each -> each.getValue() == 1 && current.remove(each.getKey()));
        }
        if (!removals.isEmpty()) {
            current.removeIf(this::takeRemoval);
        }
        if (!removals.isEmpty()) {
            throw new CodecException("an edit removes an element that the collection doesn't have");
        }
        return current;
    }

    private boolean takeRemoval(Bytes element) {
        return removals.remove(element, 1) || removals.computeIfPresent(element, (_, count) -> count - 1) != null;
    }
}
