package dev.casty.runtime.readmodel.query;

import dev.casty.Health;
import dev.casty.Provisions;
import dev.casty.codec.Surroundings;
import dev.casty.journal.OpenJournal;
import dev.casty.query.Page;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.send.TransactionBlock;
import dev.casty.runtime.durable.spec.StorageSupport;
import dev.casty.runtime.readmodel.keys.BlockingReads;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import dev.casty.spi.QuerySource;
import dev.casty.spi.ViewSelection;
import dev.casty.spi.ViewType;
import dev.casty.stream.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The queries of one system on views and on the event log. Thread-safe. */
public final class SystemQueries implements QuerySource {
    private final @Nullable OpenJournal journal;
    private final @Nullable ViewStore views;
    private final StorageSupport support;
    private final ScratchActors rows;
    private final EventDecoding decoding;
    private final Duration maxWait;

    /**
     * Creates the queries on a journal.
     *
     * @param journal null unless the journal holds the states of all keyed actors
     * @param scope the text that precedes an actor's name in its path
     * @param rewrite activates the actor with a name, and completes once its state is committed or it can't start
     */
    public SystemQueries(
            @Nullable OpenJournal journal,
            String scope,
            Platform platform,
            Duration askTimeout,
            Provisions provisions,
            Function<String, Surroundings> surroundings,
            Function<String, CompletableFuture<?>> rewrite) {
        this.journal = journal;
        var tables = ReadModels.of(journal).viewStore();
        var reads = new BlockingReads(platform, askTimeout);
        views = tables != null || journal == null ? tables : new ViewScan(journal, scope, reads, platform.clock());
        maxWait = askTimeout.dividedBy(2);
        support = new StorageSupport(views != null, ReadModels.of(journal).logStore() != null);
        Function<String, Surroundings> byName = name -> surroundings.apply(scope + name);
        rows = new ScratchActors(
                provisions,
                byName.compose(LogRecord::emitterOf),
                key -> {
                    reads.await(rewrite.apply(LogRecord.emitterOf(key)));
                    return reads.await(
                                    Objects.requireNonNull(journal, "journal").readAsync(key))
                            .entries();
                },
                platform);
        decoding = new EventDecoding(byName);
    }

    public EventDecoding decoding() {
        return decoding;
    }

    public void startBackfill() {
        if (views != null) {
            views.startBackfill(rows);
        }
    }

    public List<Health.Reason> health() {
        return views == null ? List.of() : views.health();
    }

    /** Throws if the journal can't support the view or the event log of a class. */
    public void check(ActorType<?, ?> type) {
        support.problem(type).ifPresent(problem -> {
            throw new IllegalStateException(problem);
        });
    }

    private ViewStore views(ActorType<?, ?> type) {
        if (views == null) {
            throw new IllegalStateException(StorageSupport.lacksViews(type));
        }
        return views;
    }

    private LogStore log(ActorType<?, ?> type) {
        var log = ReadModels.of(journal).logStore();
        if (log == null) {
            throw new IllegalStateException(StorageSupport.lacksEventLog(type));
        }
        return log;
    }

    @Override
    public <T> Page<Map.Entry<String, T>> viewPage(
            KeyType<?> key, ViewType<?, T> view, ViewSelection selection, int size, String token) {
        PageToken.requireSize(size);
        var query = describe(view, selection);
        var after = token.isEmpty() ? null : PageToken.parse(query, token, parts -> cursor(view, selection, parts));
        var found = views(key.type()).select(beginQuery(key, selection), after, size + 1);
        var items = new ArrayList<Map.Entry<String, T>>();
        for (var each : found.subList(0, Math.min(size, found.size()))) {
            if (each.values() != null) {
                items.add(Map.entry(LogRecord.emitterOf(each.key()), view.row(each.values())));
            }
        }
        return new Page<>(items, found.size() <= size ? "" : PageToken.of(query, parts(found.get(size - 1))));
    }

    /** Names the columns, so that a token stays valid in a release whose row has other components. */
    private static String describe(ViewType<?, ?> view, ViewSelection selection) {
        var text = new StringBuilder(view.name()).append(' ').append(selection.isDescending());
        if (selection.sortColumn() >= 0) {
            text.append(' ').append(view.columns().get(selection.sortColumn()).name());
        }
        for (var each : selection.filters()) {
            text.append(' ')
                    .append(view.columns().get(each.column()).name())
                    .append(each.operator())
                    .append(each.values().stream().map(String::valueOf).sorted().toList());
        }
        return text.toString();
    }

    private static List<String> parts(ViewStore.Match last) {
        return last.sortValue() == null
                ? List.of(last.key())
                : List.of(last.key(), last.sortValue().toString());
    }

    private static ViewStore.Match cursor(ViewType<?, ?> view, ViewSelection selection, List<String> parts) {
        return new ViewStore.Match(
                parts.getFirst(),
                parts.size() == 1 ? null : ColumnValues.parse(view.columns().get(selection.sortColumn()), parts.get(1)),
                null);
    }

    @Override
    public long viewCount(KeyType<?> key, ViewSelection selection) {
        return views(key.type()).count(beginQuery(key, selection));
    }

    private ViewStore.Request beginQuery(KeyType<?> key, ViewSelection selection) {
        TransactionBlock.beforeQuery();
        return new ViewStore.Request(key, selection, rows, maxWait);
    }

    @Override
    public History<Object> history(ActorType<?, ?> type, String path) {
        return new LogHistory(log(type), decoding, type, LogRecord.emitterOf(path), false);
    }
}
