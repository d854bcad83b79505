package dev.casty.runtime.durable.tracked.compared;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.edit.Bytes;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.IndexedEdit;
import java.util.List;
import java.util.stream.IntStream;

/** Turns the hunks of a list or a queue into edits by index. */
final class SequenceDiff {

    private final Elements after;
    private final EditLog<Codec<Bytes>> log = new EditLog<>(Bytes.codec(), null);

    private SequenceDiff(Elements after) {
        this.after = after;
    }

    static Difference of(Elements after, List<Alignment.Hunk> hunks) {
        if (hunks.getFirst().added() == after.size()) {
            return Difference.WHOLE;
        }
        var diff = new SequenceDiff(after);
        hunks.forEach(each -> diff.replace(each.newStart(), each.removed(), each.added()));
        return Difference.of(diff.log);
    }

    /** The earlier hunks have been applied by then, so the position is the same in both versions. */
    private void replace(int start, int removed, int added) {
        if (after.kind == FieldContents.Kind.LIST) {
            replaceInList(start, removed, added);
        } else if (start + added == after.size()) {
            IntStream.range(0, removed).forEach(done -> add(new IndexedEdit.Remove<>(start + removed - 1 - done)));
            elements(start, added).forEach(each -> add(new IndexedEdit.Append<>(each)));
        } else if (start == 0) {
            IntStream.range(0, removed).forEach(done -> add(new IndexedEdit.Remove<>(0)));
            elements(0, added).reversed().forEach(each -> add(new IndexedEdit.Insert<>(0, List.of(each))));
        } else if (added == 0) {
            add(new IndexedEdit.Remove<>(IntStream.range(start, start + removed).toArray()));
        } else {
            replaceInList(start, removed, added);
        }
    }

    private void replaceInList(int start, int removed, int added) {
        int replaced = Math.min(removed, added);
        for (int index = start; index < start + replaced; index++) {
            add(new IndexedEdit.Set<>(index, new Bytes(after.keys.encoded(index))));
        }
        if (removed > replaced) {
            add(new IndexedEdit.RemoveRange<>(start + replaced, start + removed));
        } else if (added > replaced) {
            add(new IndexedEdit.Insert<>(start + replaced, elements(start + replaced, added - replaced)));
        }
    }

    private List<Bytes> elements(int start, int count) {
        return IntStream.range(start, start + count)
                .mapToObj(index -> new Bytes(after.keys.encoded(index)))
                .toList();
    }

    private void add(IndexedEdit<Bytes> edit) {
        log.add(edit, after.size());
    }
}
