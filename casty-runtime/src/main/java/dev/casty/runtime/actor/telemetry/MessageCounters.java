package dev.casty.runtime.actor.telemetry;

import dev.casty.runtime.dispatch.Runner;
import dev.casty.telemetry.ClassTags;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the messages that a system's actors handle, for the {@code casty.messages} meter. Each worker counts in its
 * own table, up to a limit.
 */
final class MessageCounters {
    private static final Measure HANDLED =
            Measure.count("casty.messages", "messages", "Messages that actors have begun to handle.");

    /** Blocking handlers create many short-lived workers. Those beyond this limit share one table. */
    private static final int MAX_WORKER_TABLES = 64;

    private final List<WorkerTable> workerTables = new ArrayList<>();
    private final MessageCounterTable shared = new MessageCounterTable.Shared();

    private static final class WorkerTable extends MessageCounterTable {
        private WeakReference<Runner> runner;

        WorkerTable(Runner runner) {
            this.runner = new WeakReference<>(runner);
        }
    }

    /** Returns the table for the current thread, given its runner if it has one. */
    MessageCounterTable of(@Nullable Runner runner) {
        if (runner == null) {
            return shared;
        }
        return runner.attachment() instanceof MessageCounterTable known ? known : assign(runner);
    }

    private synchronized MessageCounterTable assign(Runner runner) {
        var table = take(runner);
        runner.attach(table);
        return table;
    }

    private MessageCounterTable take(Runner runner) {
        if (workerTables.size() < MAX_WORKER_TABLES) {
            var created = new WorkerTable(runner);
            workerTables.add(created);
            return created;
        }
        for (var each : workerTables) {
            if (each.runner.refersTo(null)) {
                each.runner = new WeakReference<>(runner);
                return each;
            }
        }
        return shared;
    }

    /** Returns the totals by actor class and message class. Thread-safe. */
    synchronized List<Figure> figures(ClassTags tags) {
        var counters = Stream.concat(workerTables.stream(), Stream.of(shared))
                .flatMap(table -> Stream.of(table.counters()))
                .filter(Objects::nonNull)
                .toList();
        for (var each : counters) {
            tags.add(each.actor());
            tags.within(each.actor()).add(each.message());
        }
        var sums = new HashMap<Map<String, String>, Double>();
        counters.forEach(each -> sums.merge(tagsOf(each, tags), (double) each.count(), Double::sum));
        return sums.entrySet().stream()
                .map(each -> new Figure(HANDLED, each.getKey(), each.getValue()))
                .toList();
    }

    private static Map<String, String> tagsOf(MessageCounterTable.Counter counter, ClassTags tags) {
        boolean isContinuation = counter.name().equals(TypeNames.CONTINUATION);
        var message = isContinuation
                ? TypeNames.CONTINUATION
                : tags.within(counter.actor()).of(counter.message(), counter.name());
        return Map.of("actor", tags.of(counter.actor()), "message", message);
    }
}
