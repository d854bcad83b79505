package dev.casty.runtime.telemetry;

import dev.casty.runtime.dispatch.Runner;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the messages that a system's actors handle, for the {@code casty.messages} meter. Each worker counts in its
 * own table, up to a limit.
 */
final class Tallies {
    private static final Measure HANDLED =
            Measure.count("casty.messages", "messages", "Messages that actors have begun to handle.");

    /** Blocking handlers create many short-lived workers. Those beyond this limit share one table. */
    private static final int MAX_OWN = 64;

    private final List<Own> own = new ArrayList<>();
    private final Tally common = new Tally.Common();

    private static final class Own extends Tally {
        private WeakReference<Runner> runner;

        Own(Runner runner) {
            this.runner = new WeakReference<>(runner);
        }
    }

    /** Returns the table for the current thread, given its runner if it has one. */
    Tally of(@Nullable Runner runner) {
        if (runner == null) {
            return common;
        }
        return runner.attachment() instanceof Tally known ? known : assign(runner);
    }

    private synchronized Tally assign(Runner runner) {
        var tally = take(runner);
        runner.attach(tally);
        return tally;
    }

    private Tally take(Runner runner) {
        if (own.size() < MAX_OWN) {
            var made = new Own(runner);
            own.add(made);
            return made;
        }
        for (var each : own) {
            if (each.runner.refersTo(null)) {
                each.runner = new WeakReference<>(runner);
                return each;
            }
        }
        return common;
    }

    /** Returns the totals by actor class and message class. Thread-safe. */
    synchronized List<Figure> figures() {
        var sums = new HashMap<Map<String, String>, Double>();
        own.forEach(each -> addTo(sums, each));
        addTo(sums, common);
        return sums.entrySet().stream()
                .map(each -> new Figure(HANDLED, each.getKey(), each.getValue()))
                .toList();
    }

    private static void addTo(Map<Map<String, String>, Double> sums, Tally tally) {
        for (var line : tally.lines()) {
            if (line != null) {
                var tags = Map.of("actor", TypeNames.of(line.actor()), "message", TypeNames.of(line.message()));
                sums.merge(tags, (double) line.count(), Double::sum);
            }
        }
    }
}
