package dev.casty.runtime.readmodel.query;

import dev.casty.Health;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.readmodel.keys.BlockingReads;
import dev.casty.runtime.readmodel.keys.JournalKeys;
import dev.casty.runtime.storage.readmodel.Omissions;
import dev.casty.runtime.storage.readmodel.RowFailure;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.ViewSelection;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The views of a journal that stores no rows. Each query reads all states of the class, and keeps only one page in memory. */
final class ViewScan implements ViewStore {
    private final OpenJournal journal;
    private final String scope;
    private final BlockingReads reads;
    private final InstantSource clock;
    private final Map<String, Omissions> omissions = new ConcurrentSkipListMap<>();

    /** {@code scope} is the text that precedes an actor's name in its journal key. */
    ViewScan(OpenJournal journal, String scope, BlockingReads reads, InstantSource clock) {
        this.journal = journal;
        this.scope = scope;
        this.reads = reads;
        this.clock = clock;
    }

    @Override
    public List<Match> select(Request request, @Nullable Match after, int limit) {
        Comparator<Match> ascending = (first, second) -> {
            int byValue = ColumnValues.compare(first.sortValue(), second.sortValue());
            return byValue != 0 ? byValue : ColumnValues.compare(first.key(), second.key());
        };
        var order = request.selection().isDescending() ? ascending.reversed() : ascending;
        var page = new TreeSet<>(order);
        scan(request, match -> {
            if ((after == null || order.compare(match, after) > 0) && page.add(match) && page.size() > limit) {
                page.removeLast();
            }
        });
        return List.copyOf(page);
    }

    @Override
    public long count(Request request) {
        var count = new AtomicLong();
        scan(request, match -> count.incrementAndGet());
        return count.get();
    }

    private void scan(Request request, Consumer<Match> matches) {
        var key = request.key();
        var failures = new TreeMap<String, RowFailure>();
        new JournalKeys(key, journal, scope, _ -> true, reads).forEachState((name, entries) -> {
            try {
                offer(request.selection(), scope + name, request.rows().rowOf(key, scope + name, entries), matches);
            } catch (RowFailure e) {
                Omissions.collect(failures, scope + name, e);
            }
        });
        var view = Objects.requireNonNull(key.type().state(), "state").view();
        var omitted = omissions.computeIfAbsent(
                Objects.requireNonNull(view, "view").name(), name -> new Omissions(name, clock));
        omitted.add(failures);
        omitted.retain(failures.keySet());
    }

    private static void offer(
            ViewSelection selection, String key, @Nullable List<@Nullable Object> values, Consumer<Match> matches) {
        if (values != null
                && selection.filters().stream()
                        .allMatch(each -> ColumnValues.matches(each, values.get(each.column())))) {
            matches.accept(
                    new Match(key, selection.sortColumn() < 0 ? null : values.get(selection.sortColumn()), values));
        }
    }

    /** Reports the actors that the latest query on each view has left out. */
    @Override
    public List<Health.Reason> health() {
        return omissions.values().stream()
                .flatMap(each -> each.health().stream())
                .toList();
    }
}
