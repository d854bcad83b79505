package dev.casty.runtime.readmodel.query;

import dev.casty.journal.OpenJournal;
import dev.casty.runtime.readmodel.keys.BlockingReads;
import dev.casty.runtime.readmodel.keys.JournalKeys;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import dev.casty.spi.ViewSelection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The views of a journal that stores no rows. Each query reads all states of the class, and keeps only one page in memory.
 *
 * @param scope the text that precedes an actor's name in its journal key
 */
record ViewScan(OpenJournal journal, String scope, BlockingReads reads) implements ViewStore {
    @Override
    public List<Match> select(
            KeyType<?> key, ViewSelection selection, @Nullable Match after, int limit, RowSource rows) {
        Comparator<Match> ascending = (first, second) -> {
            int byValue = ColumnValues.compare(first.sortValue(), second.sortValue());
            return byValue != 0 ? byValue : ColumnValues.compare(first.key(), second.key());
        };
        var order = selection.isDescending() ? ascending.reversed() : ascending;
        var page = new TreeSet<>(order);
        scan(key, selection, rows, match -> {
            if ((after == null || order.compare(match, after) > 0) && page.add(match) && page.size() > limit) {
                page.removeLast();
            }
        });
        return List.copyOf(page);
    }

    @Override
    public long count(KeyType<?> key, ViewSelection selection, RowSource rows) {
        var count = new AtomicLong();
        scan(key, selection, rows, match -> count.incrementAndGet());
        return count.get();
    }

    private void scan(KeyType<?> key, ViewSelection selection, RowSource rows, Consumer<Match> matches) {
        new JournalKeys(key, journal, scope, any -> true, reads).forEachState((name, entries) -> {
            var values = rows.rowOf(key, scope + name, entries);
            if (values != null
                    && selection.filters().stream()
                            .allMatch(each -> ColumnValues.matches(each, values.get(each.column())))) {
                matches.accept(new Match(
                        scope + name, selection.sortColumn() < 0 ? null : values.get(selection.sortColumn()), values));
            }
        });
    }
}
