package dev.casty.runtime.durable.tracked.compared;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.edit.Bytes;
import dev.casty.runtime.durable.tracked.edit.Edit;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.MapEdit;
import dev.casty.runtime.durable.tracked.edit.SetEdit;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Turns the hunks of a map, a set or a priority queue into edits by key. All removals come first, because an element
 * that was modified in place may equal its former self.
 */
final class KeyDiff implements MapEdit.EntryCodec<Bytes, Bytes> {

    private static final int ABSENT = -1;

    private final Elements before;
    private final Elements after;

    /** Indexes of the old version. */
    private final BitSet removed = new BitSet();

    /** Indexes of the new version. */
    private final BitSet written = new BitSet();

    /** The old index of the last element that keeps its place. */
    private int lastKept = -1;

    private KeyDiff(Elements before, Elements after) {
        this.before = before;
        this.after = after;
    }

    static Difference of(Elements before, Elements after, List<Alignment.Hunk> hunks) {
        var diff = new KeyDiff(before, after);
        diff.match(hunks);
        return diff.result();
    }

    private void match(List<Alignment.Hunk> hunks) {
        hunks.forEach(each -> removed.set(each.oldStart(), each.oldStart() + each.removed()));
        var candidates = new HashMap<Bytes, Deque<Integer>>();
        removed.stream()
                .forEach(index -> candidates
                        .computeIfAbsent(key(before, index), _ -> new ArrayDeque<>(1))
                        .add(index));
        int index = 0;
        for (var hunk : hunks) {
            for (; index < hunk.newStart(); index++) {
                place(index, index + hunk.oldStart() - hunk.newStart());
            }
            for (; index < hunk.newStart() + hunk.added(); index++) {
                var found = candidates.get(key(after, index));
                place(index, found == null || found.isEmpty() ? ABSENT : update(index, found.remove()));
            }
        }
        for (; index < after.size(); index++) {
            place(index, index + before.size() - after.size());
        }
    }

    /** Writes the value of a key that both versions have, if it differs. Returns the old index if the key can stay. */
    private int update(int index, int oldIndex) {
        if (!after.isSame(index, before, oldIndex)) {
            written.set(index);
            if (!after.keys.isEqualToItsCopy(index)) {
                return ABSENT;
            }
        }
        removed.clear(oldIndex);
        return oldIndex;
    }

    /** Edits add keys only at the end. If the order matters, all keys after a new or moved one are added again. */
    private void place(int index, int oldIndex) {
        if (oldIndex != ABSENT && (oldIndex > lastKept || after.ordering.kind() != Ordering.Kind.INSERTION)) {
            lastKept = oldIndex;
            return;
        }
        lastKept = Integer.MAX_VALUE;
        written.set(index);
        if (oldIndex != ABSENT) {
            removed.set(oldIndex);
        }
    }

    private Difference result() {
        if (removed.isEmpty() && written.isEmpty()) {
            return Difference.NONE;
        }
        boolean hasDistinctKeys = after.kind != FieldContents.Kind.OTHER;
        if (written.cardinality() == after.size()
                || removed.stream().anyMatch(index -> before.keys.encoded(index) == Column.UNKNOWN)
                || (hasDistinctKeys && (before.keys.hasDuplicates() || after.keys.hasDuplicates()))) {
            return Difference.WHOLE;
        }
        var values = after.values;
        if (values == null) {
            IntFunction<Edit<Codec<Bytes>>> add = index -> new SetEdit.Add<>(key(after, index));
            return Difference.of(log(Bytes.codec(), SetEdit.Remove::new, add));
        }
        IntFunction<Edit<MapEdit.EntryCodec<Bytes, Bytes>>> put =
                index -> new MapEdit.Put<>(key(after, index), new Bytes(values.encoded(index)));
        return Difference.of(log(this, MapEdit.Remove::new, put));
    }

    private <C> EditLog<C> log(C codec, Function<Bytes, Edit<C>> removal, IntFunction<Edit<C>> addition) {
        var log = new EditLog<>(codec, null);
        removed.stream().forEach(index -> log.add(removal.apply(key(before, index)), after.size()));
        written.stream().forEach(index -> log.add(addition.apply(index), after.size()));
        return log;
    }

    private static Bytes key(Elements elements, int index) {
        return new Bytes(elements.keys.encoded(index));
    }

    @Override
    public Codec<Bytes> keyCodec() {
        return Bytes.codec();
    }

    @Override
    public Codec<Bytes> valueCodec() {
        return Bytes.codec();
    }
}
