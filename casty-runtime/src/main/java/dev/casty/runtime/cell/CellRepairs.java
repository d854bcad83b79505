package dev.casty.runtime.cell;

import dev.casty.inspect.EffectReport;
import dev.casty.inspect.StateField;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.erasure.Erasure;
import dev.casty.runtime.durable.effects.repair.ActorRepair;
import dev.casty.runtime.durable.effects.repair.EffectListing;
import dev.casty.runtime.durable.inspection.StateDisplay;
import dev.casty.runtime.durable.parts.PendingErasure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** An operator's requests to an actor in memory. Each runs between two messages. The methods are thread-safe. */
public final class CellRepairs {
    /** The problem of an actor that has stopped or has failed to start. */
    public static final String NOT_RUNNING = "it is not running";

    /** The result of erasing a name that has neither a state nor a logged event. */
    public static final String NOTHING_STORED = "nothing is stored under this name";

    private CellRepairs() {}

    /** Returns whether a cell may read or write its state. */
    public static boolean isActive(Cell cell) {
        return !cell.is(CellState.PASSIVATED) && !cell.isStopped();
    }

    /** Estimates whether an actor has pending or failing effects, without running it. */
    public static boolean hasUnfinishedEffects(Cell cell) {
        var effects = effectsIfAny(cell);
        return effects != null && effects.hasUnfinished();
    }

    private static @Nullable ActorEffects effectsIfAny(Cell cell) {
        var durable = DurableActor.ifAny(cell);
        return durable == null ? null : durable.effectsIfAny();
    }

    /** Runs an action between two messages, if the actor has deliveries or reminders. */
    public static void withEffects(Cell cell, Consumer<ActorEffects> action) {
        if (cell.durability() == null) {
            return;
        }
        cell.runBetweenMessages(() -> {
            var effects = effectsIfAny(cell);
            if (effects != null) {
                LeaseGate.run(DurableActor.of(cell).gate(), false, () -> action.accept(effects));
            }
        });
    }

    /** Returns the fields of a {@code @Durable} class for display. Must be called on the actor's thread. */
    static List<StateField> fieldsOf(Cell cell) {
        var type = cell.type().state();
        var instance = cell.instanceIfAny();
        var durable = DurableActor.ifAny(cell);
        return type == null || instance == null
                ? List.of()
                : StateDisplay.withEvents(
                        StateDisplay.of(type, instance, cell.type().sensitive()),
                        durable == null ? null : durable.partsIfAny());
    }

    /** Lists an actor's effects. The result is empty if the actor doesn't have its state in memory. */
    public static CompletableFuture<Optional<List<EffectReport>>> list(Cell cell, EffectListing listing) {
        return betweenMessages(cell::runBetweenMessages, result -> {
            var persistence = cell.durability() == null
                            || DurableActor.of(cell).persistence().recovery().isInDoubt()
                    ? null
                    : loaded(cell);
            var parts = persistence == null ? null : persistence.state().partsIfAny();
            result.complete(Optional.ofNullable(persistence)
                    .map(state -> parts != null && parts.hasEffects()
                            ? DurableActor.of(cell).effects().list(listing)
                            : List.of()));
        });
    }

    public static CompletableFuture<ActorRepair.Outcome> repair(Cell cell, ActorRepair repair) {
        return betweenMessages(cell::runWithLease, result -> {
            var persistence = loaded(cell);
            if (persistence == null) {
                result.complete(ActorRepair.Outcome.unfinished("it is stopping, or has not recovered its state"));
            } else {
                DurableActor.of(cell).effects().repair(repair, result::complete);
            }
        });
    }

    /**
     * Commits an actor's state, with an erasure if that is requested. The result is empty once that is durable, and otherwise
     * the reason for its failure.
     */
    public static CompletableFuture<String> rewrite(Cell cell, boolean erases) {
        return betweenMessages(afterBookkeeping(cell), result -> {
            var persistence = loaded(cell);
            if (persistence == null
                    || !cell.isRunning()
                    || (erases && cell.instanceIfAny() == null && persistence.exists())) {
                result.complete(NOT_RUNNING);
                return;
            }
            if (erases) {
                reportSensitiveFields(cell, persistence);
            }
            var effects = DurableActor.of(cell).effects();
            var erasure = erases ? effects.eraseAtEnd() : null;
            var committed = commit(effects);
            var outcome = erasure == null ? "" : outcomeOf(erasure, persistence);
            var _ = committed.thenAccept(failure -> result.complete(failure.isEmpty() ? outcome : failure));
        });
    }

    /** Erases a relay's messages for one receiver. The result is as for {@link #rewrite}. */
    public static CompletableFuture<String> eraseRelayed(Cell cell, String receiver) {
        return betweenMessages(cell::runWithLease, result -> {
            var persistence = loaded(cell);
            if (persistence == null || !cell.isRunning() || (cell.instanceIfAny() == null && persistence.exists())) {
                result.complete(NOT_RUNNING);
                return;
            }
            var effects = DurableActor.of(cell).effects();
            var outcome = effects.eraseRelayed(receiver) ? Erasure.PENDING_IN_OUTBOX : "";
            var _ = commit(effects).thenAccept(failure -> result.complete(failure.isEmpty() ? outcome : failure));
        });
    }

    private static CompletableFuture<String> commit(ActorEffects effects) {
        var committed = new CompletableFuture<String>();
        effects.commit(DeferredEffect.of(
                () -> committed.complete(""), (reason, cause) -> committed.complete(Descriptions.describe(cause))));
        return committed;
    }

    /** This is not a failure, because such a field may hold a placeholder, or a secret that the actor still needs. */
    private static void reportSensitiveFields(Cell cell, Persistence persistence) {
        var instance = cell.instanceIfAny();
        var fields = instance == null || !persistence.exists()
                ? List.of()
                : persistence.state().sensitiveFields(instance);
        if (!fields.isEmpty()) {
            LoggerFactory.getLogger(Erasure.class)
                    .warn(
                            "The erasure of {} has kept the current @Sensitive values of the fields {}. If they are"
                                    + " personal data, clear them in a handler that calls ctx.erase()",
                            cell.path(),
                            fields);
        }
    }

    private static String outcomeOf(Erasure erasure, Persistence persistence) {
        var parts = persistence.state().partsIfAny();
        int pending = parts == null ? 0 : new PendingErasure(parts).countPending();
        if (pending > 0) {
            return "it was erased, but " + pending + " of its pending effects or dead letters still have their values."
                    + " Repeat this when they are done or dropped";
        }
        if (!erasure.problems().isEmpty()) {
            return "it was erased, but " + String.join("; and ", erasure.problems());
        }
        return erasure.hasFoundData() ? "" : NOTHING_STORED;
    }

    private static @Nullable Persistence loaded(Cell cell) {
        var persistence =
                cell.durability() == null ? null : DurableActor.of(cell).persistence();
        boolean isEnding = cell.isTerminating() || cell.isStopping() || cell.is(CellState.PASSIVATING);
        return persistence != null
                        && !isEnding
                        && persistence.isLoaded()
                        && persistence.ownership().lost() == null
                ? persistence
                : null;
    }

    /** Begins a restart. The result is the reason for a refusal, or an empty string. */
    public static CompletableFuture<String> restart(Cell cell) {
        return betweenMessages(
                cell::runWithLease,
                result -> result.complete(Supervisor.of(cell).restartNow() ? "" : "it has no running instance"));
    }

    /** Begins a passivation. The result is the reason for a refusal, or an empty string. */
    public static CompletableFuture<String> passivate(Cell cell) {
        return betweenMessages(afterBookkeeping(cell), result -> {
            if (cell.cold().passivation == null) {
                result.complete("it is neither keyed nor spawned with passivateAfter");
                return;
            }
            Passivation.passivateIfIdle(cell);
            result.complete(
                    cell.is(CellState.PASSIVATING)
                            ? ""
                            : "it is not idle: it has messages, children, timers, watches or unfinished effects");
        });
    }

    /** Runs tasks that would otherwise report deferred bookkeeping as unfinished effects. */
    private static Executor afterBookkeeping(Cell cell) {
        return task -> cell.runWithLease(() -> {
            var effects = effectsIfAny(cell);
            if (effects == null || !effects.closeDeferred(() -> cell.runWithLease(task))) {
                task.run();
            }
        });
    }

    /** Skips the task if the caller has given up by then. */
    private static <T> CompletableFuture<T> betweenMessages(Executor actor, Consumer<CompletableFuture<T>> task) {
        var result = new CompletableFuture<T>();
        actor.execute(() -> {
            try {
                if (!result.isDone()) {
                    task.accept(result);
                }
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }
}
