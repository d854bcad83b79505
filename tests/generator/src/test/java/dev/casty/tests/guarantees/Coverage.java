package dev.casty.tests.guarantees;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Release;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Aspect;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Banked;
import dev.casty.tests.guarantees.trace.Observation.Counted;
import dev.casty.tests.guarantees.trace.Observation.DeadLetter;
import dev.casty.tests.guarantees.trace.Observation.Deployed;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Grouped;
import dev.casty.tests.guarantees.trace.Observation.Repaired;
import dev.casty.tests.guarantees.trace.Observation.Started;
import dev.casty.tests.guarantees.trace.Observation.StepBegan;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Counts what the runs of programs have exercised. Effects are counted when they are created, committed or not. */
final class Coverage {
    private final Map<String, Long> counts = new LinkedHashMap<>();

    void add(Trace trace) {
        var deployments = trace.all(Deployed.class).stream().map(Deployed::how).toList();
        var effects = trace.all(Effect.class);
        count("seconds", trace.end().millis() / 1_000);
        countIf("deployments", deployments, _ -> true);
        countIf("rolling deployments", deployments, each -> !each.atOnce());
        countIf("migrating deployments", deployments, each -> each.release() == Release.MIGRATING);
        countIf("rollbacks", deployments, each -> each.release() == Release.FIRST);
        count("requests", effects, Effect::isRequest);
        count("deliveries", effects, Effect::isDelivery);
        count("calls", effects, Effect::isInvocation);
        count("external calls", effects, Effect::isCall);
        count("reminders", effects, Effect::isReminder);
        count("events for followers and compensations", effects, Effect::isNeverGivenUp);
        count("large values", effects, each -> Command.kilobytes(each.command().body()) > 0);
        count("handlers", trace.all(Attempt.class).size());
        count("stashes", trace.all(Attempt.class), each -> each.result() == Observation.Result.STASHED);
        count("activations", trace.all(Started.class).size());
        count("dead letters", trace.all(DeadLetter.class).size());
        count("plain messages, timers, callbacks and watches", effects, Effect::isInMemory);
        count("refusals", trace.all(Attempt.class), each -> each.result() == Observation.Result.REFUSED);
        count("transactions", trace.all(Grouped.class).size());
        count(
                "committed errands",
                trace.all(Banked.class).stream().mapToLong(Banked::committed).sum());
        count("steps", trace.all(StepBegan.class).size());
        count("repairs", trace.all(Repaired.class).size());
        count("respawns", trace.all(Observation.Respawned.class).size());
        var floods = trace.all(Observation.Flooded.class);
        count(
                "requests in floods",
                floods.stream().mapToLong(Observation.Flooded::requests).sum());
        count(
                "shed requests",
                floods.stream().mapToLong(Observation.Flooded::shed).sum());
        count(
                "withdrawn calls",
                floods.stream().mapToLong(Observation.Flooded::withdrawn).sum());
        countAudited("scheduled runs", trace, Aspect.SCHEDULE);
        countAudited("jobs of pools", trace, Aspect.POOL);
        countAudited("events of subscribers", trace, Aspect.SUBSCRIPTION);
    }

    private void countAudited(String name, Trace trace, Aspect aspect) {
        count(
                name,
                trace.all(Counted.class).stream()
                        .filter(each -> each.aspect() == aspect)
                        .mapToLong(Counted::count)
                        .sum());
    }

    /** Counts the items of {@link StoredBytes}. */
    void addStored(List<String> items) {
        count("stored items", items.size());
        count("stored bytes", items.stream().mapToLong(String::length).sum());
        count("stored items with a delivery", items, each -> each.contains("Worker$Delivery"));
        count("logged events", items, each -> each.startsWith("event "));
        count("rows of request ids", items, each -> each.startsWith("request "));
    }

    long of(String name) {
        return counts.get(name);
    }

    /** Counts the run once if any item matches. */
    private <T> void countIf(String name, List<T> items, Predicate<T> test) {
        count(name, items.stream().anyMatch(test) ? 1 : 0);
    }

    private <T> void count(String name, List<T> items, Predicate<T> test) {
        count(name, items.stream().filter(test).count());
    }

    private void count(String name, long more) {
        counts.merge(name, more, Long::sum);
    }

    @Override
    public String toString() {
        return String.join(
                ", ",
                counts.entrySet().stream()
                        .map(each -> each.getValue() + " " + each.getKey())
                        .toList());
    }
}
