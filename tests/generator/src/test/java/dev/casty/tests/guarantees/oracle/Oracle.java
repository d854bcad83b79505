package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.DeadLetter;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Healed;
import dev.casty.tests.guarantees.trace.Observation.Inspected;
import dev.casty.tests.guarantees.trace.Observation.Probing;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Snapshot;
import dev.casty.tests.guarantees.trace.Observation.Started;
import dev.casty.tests.guarantees.trace.Observation.Unexpected;
import dev.casty.tests.guarantees.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Judges a trace by the delivery guarantees.
 *
 * <p>Safety violations, such as a duplicate, can be reported at any time. An effect without an outcome is a violation
 * only after the system has been healthy and has made no progress for {@link #PATIENCE_MILLIS}. The other methods tell
 * the runner whether that wait is needed.
 */
public final class Oracle {
    /** Must exceed the longest pause between two attempts of a delivery. */
    public static final long PATIENCE_MILLIS = 360_000;

    private Oracle() {}

    /** Returns all violations that the trace proves. */
    public static List<Violation> check(Trace trace) {
        return check(trace, Duration.ZERO);
    }

    /**
     * Returns all violations that the trace of a run in real time proves.
     *
     * @param jitter how much later than the guarantee allows a reminder may fire or a delivery may arrive
     */
    public static List<Violation> check(Trace trace, Duration jitter) {
        var history = new History(trace);
        var violations = new ArrayList<>(Channels.checkIds(history));
        violations.addAll(new Promises(history).checkMeaning());
        trace.all(Unexpected.class).forEach(each -> violations.add(Violation.of(Kind.RUN_FAILED, "%s", each)));
        trace.all(Observation.Audited.class).stream()
                .filter(each -> !each.expected().equals(each.actual()))
                .map(Oracle::violation)
                .forEach(violations::add);
        if (!history.commits().violations().isEmpty()) {
            violations.addAll(history.commits().violations());
            return violations;
        }
        violations.addAll(Channels.check(history));
        violations.addAll(Calls.check(history));
        violations.addAll(Transactions.check(history));
        violations.addAll(FailedStages.check(history));
        violations.addAll(new Promises(history).checkTerms());
        violations.addAll(new Isolation(history, jitter).check());
        violations.addAll(Retries.check(history));
        violations.addAll(new Repairs(history).check());
        violations.addAll(new Streams(history).check());
        violations.addAll(Lifecycle.check(history));
        violations.addAll(Respawns.check(history));
        history.commits()
                .incarnations()
                .forEach(path -> violations.addAll(new ReminderTable(history, path, jitter).violations()));
        for (var probing : trace.all(Probing.class)) {
            var quietSince = history.lastProgress(healed(trace), probing.at());
            if (isLongAfter(quietSince, probing.at())) {
                violations.addAll(new Stalls(history, quietSince, probing.at()).open());
            }
            var settledSince = history.lastProgress(probing.at(), trace.end());
            if (isLongAfter(settledSince, trace.end())) {
                violations.addAll(new Outcomes(history).open(settledSince));
            }
        }
        return violations;
    }

    /**
     * Whether the system should be left alone for longer, because an effect seems due. This guesses that each actor's
     * latest attempt is committed; a wrong guess only costs time or coverage.
     */
    public static boolean expectsProgress(Trace trace, Set<Kind> kinds) {
        var history = new History(withGuessedSnapshots(trace));
        var since = history.lastProgress(healed(trace), trace.end());
        return !isLongAfter(since, trace.end()) && anyOf(new Stalls(history, since, trace.end()).open(), kinds);
    }

    /** Whether further probing can't change the verdict about the given kinds of violation. */
    public static boolean hasSettled(Trace trace, Set<Kind> kinds) {
        var history = new History(trace);
        if (new Streams(history).expectsEvents()) {
            return false;
        }
        var since = history.lastProgress(trace.all(Probing.class).getFirst().at(), trace.end());
        return isLongAfter(since, trace.end())
                || !history.commits().violations().isEmpty()
                || since.millis() < trace.end().millis() && !anyOf(new Outcomes(history).open(since), kinds);
    }

    /** Whether no dead letter and no pending effect could justify a record once all actors are deleted. */
    public static boolean expectsEmptyJournal(Trace trace) {
        if (!trace.program().storage().isOneProcess()
                || !trace.all(DeadLetter.class).isEmpty()) {
            return false;
        }
        var history = new History(trace);
        var since = history.lastProgress(trace.all(Probing.class).getFirst().at(), trace.end());
        return !history.has(Fault.IMPORT)
                && trace.all(Inspected.class).stream()
                        .allMatch(each -> each.deadLetters().isEmpty())
                && history.effects().stream().noneMatch(each -> mayWaitForChild(history, each))
                && new Outcomes(history).open(since).isEmpty();
    }

    /** Whether a delivery to a child may still be pending. It would outlast the deletion of the child's parent. */
    private static boolean mayWaitForChild(History history, Effect effect) {
        return effect.isDelivery()
                && !effect.receiver().equals(Program.topLevel(effect.receiver()))
                && !history.commits().isLost(effect.origin())
                && history.committed(effect, Result.HANDLED).isEmpty();
    }

    private static Violation violation(Observation.Audited audit) {
        var kind = switch (audit.aspect()) {
            case ACKNOWLEDGED_TRADE -> Kind.COMMITTED_CHANGE_LOST;
            case VIEW, LOG, PROJECTION -> Kind.READ_MODEL_DIFFERS;
            case ERASURE -> Kind.ERASURE_INCOMPLETE;
            case SAGA -> Kind.SAGA_INCOMPLETE;
            case BANK -> Kind.BANK_INCONSISTENT;
            case OVERLOAD -> Kind.OVERLOAD_MISHANDLED;
            case SCHEDULE -> Kind.SCHEDULE_MISHANDLED;
            case POOL -> Kind.POOL_MISHANDLED;
            case SUBSCRIPTION -> Kind.SUBSCRIPTION_MISHANDLED;
        };
        return Violation.of(kind, "%s", audit);
    }

    private static Moment healed(Trace trace) {
        return trace.all(Healed.class).getFirst().at();
    }

    private static boolean isLongAfter(Moment earlier, Moment later) {
        return later.millis() - earlier.millis() >= PATIENCE_MILLIS;
    }

    private static boolean anyOf(List<Violation> violations, Set<Kind> kinds) {
        return violations.stream().anyMatch(each -> kinds.contains(each.kind()));
    }

    private static Trace withGuessedSnapshots(Trace trace) {
        var heads = new TreeMap<String, Integer>();
        for (var each : trace.observations()) {
            if (each instanceof Started start) {
                heads.put(start.actor(), start.head());
            } else if (each instanceof Attempt attempt && attempt.changesState()) {
                heads.put(attempt.actor(), attempt.deletes() ? 0 : attempt.id());
            }
        }
        var observations = new ArrayList<Observation>(trace.observations());
        heads.forEach((actor, head) -> observations.add(new Snapshot(trace.end(), actor, head, List.of(), true)));
        return new Trace(trace.program(), observations, trace.end());
    }
}
