package dev.casty.runtime.system;

import dev.casty.runtime.actor.telemetry.CellStats;
import dev.casty.runtime.actor.telemetry.EffectCounters;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.TopLevelActors;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.telemetry.ClassTags;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Computes the gauges for actors, mailboxes, timers and workers. It visits every actor without pausing it, so the
 * values are approximate; 100,000 actors take a few milliseconds.
 */
final class ActorGauges {
    private static final Measure ACTORS = Measure.level("casty.actors", "actors", "Actors that have not stopped.");
    private static final Measure WAITING =
            Measure.level("casty.mailbox.messages", "messages", "Messages that wait in mailboxes.");
    private static final Measure LONGEST = Measure.level(
            "casty.mailbox.longest", "messages", "Messages in the longest mailbox, counted up to 10,000.");
    private static final Measure OLDEST =
            Measure.level("casty.mailbox.oldest", "seconds", "How long the oldest waiting message has waited.");
    private static final Measure TIMERS = Measure.level("casty.timers", "timers", "Pending timers of actors.");
    private static final Measure DELIVERIES = Measure.level(
            "casty.deliveries", "messages", "Messages that durable actors have yet to deliver with deliverTo.");
    private static final Measure WORKERS =
            Measure.level("casty.workers", "threads", "How many actors can run at a time.");
    private static final Measure BUSY =
            Measure.level("casty.workers.busy", "threads", "Actors and callbacks that are running.");
    private static final Measure BLOCKED =
            Measure.level("casty.workers.blocked", "threads", "Actors and callbacks that wait inside their handler.");

    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    private ActorGauges() {}

    /** The totals for one actor class. */
    private static final class Count {
        private boolean isDurable;
        private long actors;
        private long waiting;
        private long longest;
        private long oldestNanos;
        private long timers;
        private long deliveries;

        void add(CellStats stats) {
            actors++;
            waiting += stats.mailboxSize();
            longest = Math.max(longest, stats.mailboxSize());
            oldestNanos = Math.max(oldestNanos, stats.oldestNanos());
            timers += stats.timers();
            deliveries += stats.deliveries();
        }
    }

    static List<Figure> of(TopLevelActors actors, ClassTags tags, EffectCounters effects) {
        var counts = new HashMap<Class<?>, Count>();
        actors.all().forEach(each -> visit(each, counts));
        var figures = new ArrayList<Figure>();
        counts.keySet().forEach(tags::add);
        counts.forEach((type, count) -> {
            if (count.isDurable) {
                effects.include(type);
            }
            var name = tags.of(type);
            figures.add(ACTORS.of("actor", name, count.actors));
            figures.add(WAITING.of("actor", name, count.waiting));
            figures.add(LONGEST.of("actor", name, count.longest));
            figures.add(OLDEST.of("actor", name, count.oldestNanos / NANOS));
            figures.add(TIMERS.of("actor", name, count.timers));
            figures.add(DELIVERIES.of("actor", name, count.deliveries));
        });
        return figures;
    }

    private static void visit(Cell cell, Map<Class<?>, Count> counts) {
        var count = counts.computeIfAbsent(cell.actorType().standsFor().actorClass(), _ -> new Count());
        count.isDurable |= cell.actorType().durable();
        count.add(cell.stats());
        cell.visitChildren(child -> visit(child, counts));
    }

    static List<Figure> of(Dispatcher.Load load) {
        return List.of(WORKERS.of(load.workers()), BUSY.of(load.busy()), BLOCKED.of(load.waiting()));
    }
}
