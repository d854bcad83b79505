package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Released;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Observation.Spawned;
import dev.casty.tests.guarantees.trace.Observation.Started;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the effects that were due, but had not been handled when the application began to probe the actors (rules 2, 6
 * and 13). These are violations only if the system has had enough time.
 */
final class Stalls {
    private static final long TICK_TOLERANCE_MILLIS = 2_000;
    private static final Set<Fault> RESTARTS = Set.of(Fault.CRASH, Fault.RESTART, Fault.RESTORE);

    /** The faults that can take an actor out of the memory of a process. */
    private static final Set<Fault> RELOCATIONS = Set.of(
            Fault.CRASH,
            Fault.RESTART,
            Fault.RESTORE,
            Fault.CRASH_ALL,
            Fault.JOIN,
            Fault.LEAVE,
            Fault.PARTITION,
            Fault.PAUSE,
            Fault.LATE_COMMITS,
            Fault.DATABASE_OUTAGE,
            Fault.DATABASE_CUT,
            Fault.LOST_COMMITS);

    private final History history;
    private final Moment lastProgress;
    private final Moment probing;

    Stalls(History history, Moment lastProgress, Moment probing) {
        this.history = history;
        this.lastProgress = lastProgress;
        this.probing = probing;
    }

    List<Violation> open() {
        var open = new ArrayList<Violation>();
        if (history.has(Fault.IMPORT)) {
            return open;
        }
        history.channels().forEach(channel -> stalled(channel).ifPresent(open::add));
        for (var path : history.commits().incarnations()) {
            var before = path.stream().filter(each -> each.id() < probing.id()).toList();
            if (!before.isEmpty() && isPredictable(before.getLast())) {
                for (var entry : new ReminderTable(history, before).pending()) {
                    stalled(entry)
                            .ifPresent(kind -> open.add(Violation.of(kind, "%s was overdue at %s", entry, probing)));
                }
            }
        }
        return open;
    }

    private Optional<Violation> stalled(List<Effect> channel) {
        boolean stashed = false;
        for (var effect : channel) {
            if (effect.id() < probing.id() && !hasArrived(effect)) {
                var kind = stashed ? Kind.STASH_BLOCKS_CHANNEL : Kind.DELIVERY_STALLED;
                return Optional.of(Violation.of(kind, "%s had not arrived at %s", effect, probing))
                        .filter(_ -> isReachable(effect));
            }
            stashed |= !history.attempts(effect, Result.STASHED).isEmpty();
        }
        return Optional.empty();
    }

    private boolean hasArrived(Effect effect) {
        return history.mayBeDeadLetter(effect)
                || history.calls(effect).stream().anyMatch(each -> each.succeeded() && each.id() < probing.id())
                || history.attempts(effect).stream()
                        .anyMatch(each -> each.result() != Result.FAILED && each.id() < probing.id());
    }

    /** Whether both ends could complete the delivery without the application's help. */
    private boolean isReachable(Effect effect) {
        return !history.mayEnd(effect.receiver())
                && !history.mayBeDeaf(effect.handler())
                && !history.hasSlowTicks(effect.handler())
                && !mayWaitForStashedCall(effect)
                && !mayWaitForParent(effect.sender())
                && !mayWaitForClock(effect.sender())
                && !isInDoubt(effect.sender(), effect.origin())
                && (effect.isCall() || wasSpawnedSinceRestart(Program.topLevel(effect.receiver())));
    }

    /**
     * A change that the owner's full disk has refused may be on other replicas. It is unacknowledged, and only takes
     * effect when the actor is next activated.
     */
    private boolean isInDoubt(String actor, int attempt) {
        return history.trace().program().storage() == Storage.REPLICAS
                && history.has(Fault.FULL_DISK)
                && history.all(Released.class).stream().noneMatch(each -> each.attempt() == attempt)
                && history.all(Started.class).stream()
                        .noneMatch(
                                each -> each.actor().equals(actor) && each.id() > attempt && each.id() < probing.id());
    }

    /** A stashed call holds up its channel, and without a deadline it does so until the application unstashes it. */
    private boolean mayWaitForStashedCall(Effect effect) {
        return history.effects().stream()
                .anyMatch(each -> each.isInvocationWithoutDeadline()
                        && each.id() < effect.id()
                        && each.sender().equals(effect.sender())
                        && each.receiver().equals(effect.receiver())
                        && !history.attempts(each, Result.STASHED).isEmpty());
    }

    /** A child that has ended does nothing until its parent spawns it again. */
    private boolean mayWaitForParent(String actor) {
        return !actor.equals(Program.topLevel(actor)) && history.mayEnd(actor);
    }

    /** A sender that leaves memory before its first retry is woken at a time that it took from the wall clock. */
    private boolean mayWaitForClock(String sender) {
        return history.has(Fault.CLOCK_JUMP) && (history.mayEnd(sender) || mayMoveWhileClockIsAhead());
    }

    private boolean mayMoveWhileClockIsAhead() {
        return history.all(Injected.class).stream()
                .anyMatch(each -> RELOCATIONS.contains(each.fault())
                        || each.fault() == Fault.CLOCK_JUMP
                                && history.mayRebalance(each.at().millis()));
    }

    /** After a single node has restarted, a stored ref may lead nowhere until the application spawns the actor. */
    private boolean wasSpawnedSinceRestart(String actor) {
        if (!history.trace().program().storage().isOneProcess()) {
            // In a cluster, a fault can lose the spawn itself.
            int rewound = history.all(Rewound.class).stream()
                    .mapToInt(Rewound::id)
                    .max()
                    .orElse(0);
            return history.isHealthyUntil(probing.id())
                    || history.all(Started.class).stream()
                            .anyMatch(each ->
                                    each.actor().equals(actor) && each.id() > rewound && each.id() < probing.id());
        }
        boolean spawned = true;
        for (var each : history.trace().observations()) {
            if (each instanceof Injected fault && RESTARTS.contains(fault.fault()) || each instanceof Rewound) {
                spawned = false;
            } else if (each instanceof Spawned spawn && spawn.actor().equals(actor) && each.id() < probing.id()) {
                spawned = true;
            }
        }
        return spawned;
    }

    /** Whether this attempt left the actor's state at the time of probing, and nothing delays its reminders. */
    private boolean isPredictable(Attempt last) {
        var actor = last.actor();
        return !history.mayBeDeaf(actor)
                && !isInDoubt(actor, last.id())
                && !history.hasSlowTicks(actor)
                && !history.gaveUp(actor)
                && !mayWaitForParent(actor)
                && history.all(Attempt.class).stream()
                        .noneMatch(each -> each.actor().equals(actor)
                                && each.id() > last.id()
                                && each.id() < probing.id()
                                && !history.commits().isLost(each.id()));
    }

    private Optional<Kind> stalled(ReminderTable.Entry entry) {
        var effect = entry.effect();
        if (effect.command().body().stream().anyMatch(Command.Throw.class::isInstance)
                || history.mayBeDeadLetter(effect)) {
            return Optional.empty();
        } else if (!History.repeats(effect)) {
            return Optional.of(Kind.REMINDER_STALLED)
                    .filter(_ -> entry.isDueSoonAfter(lastProgress) && !hasArrived(effect));
        } else if (history.has(Fault.CLOCK_JUMP)) {
            // After a restart, a series returns to its schedule only when its actor is activated.
            return Optional.of(Kind.TICKS_END_AFTER_CLOCK_JUMP)
                    .filter(_ -> !hasTicked(entry) && !mayMoveWhileClockIsAhead());
        }
        return Optional.of(
                        ReminderTable.isFromStartHook(entry) ? Kind.START_HOOK_POSTPONES_REMINDER : Kind.TICKS_MISSED)
                .filter(_ -> entry.dueMillis() + TICK_TOLERANCE_MILLIS < probing.wallMillis());
    }

    private boolean hasTicked(ReminderTable.Entry entry) {
        return history.all(Attempt.class).stream()
                .filter(each -> each.id() > lastProgress.id() && each.id() < probing.id() && each.effect() != 0)
                .map(each -> history.effect(each.effect()))
                .anyMatch(each -> each.receiver().equals(entry.effect().receiver())
                        && each.command().equals(entry.command()));
    }
}
