package dev.casty.runtime.readmodel.projection;

import dev.casty.SystemEvent;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.durable.effects.repair.ActorRepair;
import dev.casty.runtime.durable.effects.repair.ActorRepair.Outcome;
import dev.casty.runtime.durable.effects.repair.RepairableEffects;
import dev.casty.runtime.storage.readmodel.LogStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Lists the events on which this process's projections fail, and retries or skips them. A projection appears as a local
 * actor, so every process lists its own attempts, and the first skip makes the others unnecessary. Thread-safe.
 */
record ProjectionRepairs(Map<String, RunningProjection> running, Platform platform, EventBus events)
        implements RepairableEffects {
    private static final String PATH_PREFIX = "/projection:";
    private static final Outcome REPAIRED = new Outcome(1, "");
    private static final Outcome UNNECESSARY = new Outcome(0, "");

    static String pathOf(String projection) {
        return PATH_PREFIX + projection;
    }

    @Override
    public boolean includes(String path) {
        return path.startsWith(PATH_PREFIX) && running.containsKey(path.substring(PATH_PREFIX.length()));
    }

    @Override
    public List<EffectReport> list(String node) {
        return running.values().stream()
                .flatMap(each -> each.failures().stream())
                .flatMap(each -> each.report(node).stream())
                .toList();
    }

    @Override
    public CompletableFuture<Outcome> repair(ActorRepair repair) {
        var projection = running.get(repair.path().substring(PATH_PREFIX.length()));
        Executor blocking = platform.isProduction() ? Thread::startVirtualThread : platform.callbacks();
        return projection == null
                ? CompletableFuture.completedFuture(UNNECESSARY)
                : CompletableFuture.supplyAsync(() -> repair(projection, repair), blocking);
    }

    private Outcome repair(RunningProjection projection, ActorRepair repair) {
        int repaired = 0;
        var problem = "";
        for (var effect : repair.effects()) {
            for (var failures : projection.failures()) {
                if (failures.has(effect.id())) {
                    var outcome =
                            repair.action() == RepairAction.DROP ? skip(projection, failures, effect) : retry(failures);
                    repaired += outcome.repaired();
                    problem = outcome.problem().isEmpty() ? problem : outcome.problem();
                }
            }
        }
        projection.wake();
        return new Outcome(repaired, problem);
    }

    private static Outcome retry(WorkerFailures failures) {
        failures.endBackoff();
        return REPAIRED;
    }

    private Outcome skip(RunningProjection projection, WorkerFailures failures, EffectReport effect) {
        var event = failures.skippable(effect.id());
        if (event == null) {
            return Outcome.unfinished("only an event whose handler has failed can be skipped, but the projection waits"
                    + " for " + effect.lastError());
        }
        LogStore.Skip result;
        try {
            result = projection.skip(event);
        } catch (JournalException e) {
            return Outcome.unfinished(String.valueOf(e.getMessage()));
        }
        if (result == LogStore.Skip.LOCKED) {
            return Outcome.unfinished("an attempt to apply " + event + " is still running");
        }
        failures.clear(effect.id());
        if (result == LogStore.Skip.OUTDATED) {
            return UNNECESSARY;
        }
        var text = "operator has made the projection " + projection.projector().name() + " skip " + event;
        events.warn(ProjectionRepairs.class, "An " + text + ". Its tables lack that event until it is rebuilt");
        events.publish(new SystemEvent.DeadLetter(effect.receiver(), effect.message(), "an " + text));
        return REPAIRED;
    }
}
