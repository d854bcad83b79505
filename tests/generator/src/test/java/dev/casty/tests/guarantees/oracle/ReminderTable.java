package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Remedy;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Replays the committed attempts of one incarnation against a model of its reminders (rules 2, 7 and 13). */
final class ReminderTable {
    private static final long PUNCTUAL_MILLIS = 100;
    /** More than the longest delay that programs use. */
    private static final long SOON_MILLIS = 60_000;

    /** A reminder that is set, and when it is next due by the wall clock. */
    record Entry(Effect effect, long dueMillis) {
        String name() {
            return command().name();
        }

        Command.Remind command() {
            return (Command.Remind) effect.command();
        }

        boolean isDueSoonAfter(Moment moment) {
            return dueMillis <= moment.wallMillis() + SOON_MILLIS;
        }
    }

    private final History history;
    private final Map<String, Entry> entries = new TreeMap<>();
    /** A stashed reminder is handled when it is unstashed, rather than when it is due. */
    private final Set<Integer> stashed = new HashSet<>();

    private final Set<Integer> fired = new HashSet<>();
    private final List<Violation> violations = new ArrayList<>();
    private final boolean clockJumps;
    private final long maxLateMillis;

    ReminderTable(History history, List<Attempt> path) {
        this(history, path, Duration.ZERO);
    }

    ReminderTable(History history, List<Attempt> path, Duration jitter) {
        maxLateMillis = PUNCTUAL_MILLIS + jitter.toMillis();
        this.history = history;
        clockJumps = history.has(Fault.CLOCK_JUMP);
        for (var attempt : path) {
            if (attempt.effect() != 0 && history.effect(attempt.effect()).isReminder()) {
                fire(history.effect(attempt.effect()), attempt);
            }
            if (attempt.result() == Result.HANDLED) {
                apply(attempt);
            }
        }
    }

    /** Returns the reminders that are set after the last attempt, unless an operator may have canceled them. */
    Collection<Entry> pending() {
        return entries.values().stream()
                .filter(each -> !history.mayBeRepaired(each.effect(), Remedy.CANCEL))
                .toList();
    }

    List<Violation> violations() {
        return violations;
    }

    private void apply(Attempt attempt) {
        var created =
                history.createdBy(attempt).stream().filter(Effect::isReminder).iterator();
        for (var command : attempt.commands()) {
            if (command instanceof Command.Cancel cancel) {
                entries.remove(cancel.name());
            } else if (command instanceof Command.Remind remind) {
                var effect = created.next();
                if (attempt.effect() != 0 || !entries.containsKey(remind.name())) {
                    entries.put(remind.name(), new Entry(effect, effect.at().wallMillis() + remind.millis()));
                }
            }
        }
        if (attempt.deletes()) {
            entries.clear();
        }
    }

    private void fire(Effect effect, Attempt attempt) {
        var remind = (Command.Remind) effect.command();
        var entry = entries.get(remind.name());
        boolean isSet = entry != null && (entry.effect().equals(effect) || isFromStartHook(entry));
        boolean wasStashed = stashed.remove(effect.id());
        if (!isSet) {
            violations.add(Violation.of(whyNotSet(effect, attempt), "%s fired in %s", effect, attempt));
            return;
        } else if (!wasStashed && !history.mayBeRepaired(effect, Remedy.FIRE, Remedy.CANCEL)) {
            checkTime(entry, attempt);
        }
        if (attempt.result() == Result.STASHED) {
            stashed.add(effect.id());
        } else if (remind.repeats()) {
            entries.put(remind.name(), new Entry(entry.effect(), entry.dueMillis() + remind.millis()));
        } else {
            fired.add(effect.id());
            entries.remove(remind.name());
        }
    }

    static boolean isFromStartHook(Entry entry) {
        return entry.name().equals(Command.Remind.ON_START);
    }

    private Kind whyNotSet(Effect effect, Attempt attempt) {
        var commits = history.commits();
        if (fired.contains(effect.id())) {
            return Kind.REMINDER_FIRED_TWICE;
        } else if (commits.isLost(effect.origin())) {
            return Kind.EFFECT_WITHOUT_COMMIT;
        }
        return commits.incarnation(effect.origin()) == commits.incarnation(attempt.id())
                ? Kind.CANCELED_REMINDER_FIRED
                : Kind.REMINDER_SURVIVES_DELETION;
    }

    private void checkTime(Entry entry, Attempt attempt) {
        long late = attempt.at().wallMillis() - entry.dueMillis();
        if (late < 0 && !clockJumps) {
            violations.add(Violation.of(Kind.REMINDER_EARLY, "%s fired %d ms early", entry.effect(), -late));
        } else if (late > maxLateMillis
                && isIdle(attempt)
                && !history.mayRebalance(attempt.at().millis() - late)) {
            var kind = isFromStartHook(entry) ? Kind.START_HOOK_POSTPONES_REMINDER : Kind.REMINDER_LATE;
            violations.add(Violation.of(kind, "%s fired %d ms late", entry.effect(), late));
        }
    }

    /** Whether nothing could have kept the actor from handling a reminder at once. */
    private boolean isIdle(Attempt attempt) {
        var actor = attempt.actor();
        var top = Program.topLevel(actor);
        return history.isHealthyUntil(attempt.id())
                && (actor.equals(top) || !history.mayEnd(top))
                && !history.mayRun(actor, ReminderTable::delays)
                && !history.mayRun(top, ReminderTable::delays);
    }

    static boolean delays(Command command) {
        return command instanceof Command.Block
                || command instanceof Command.Throw
                || command instanceof Command.Decline
                || command instanceof Command.StopChild
                || command instanceof Command.Become
                || command instanceof Command.Stop;
    }
}
