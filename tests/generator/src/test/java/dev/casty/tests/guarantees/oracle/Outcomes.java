package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Called;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Observation.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the effects that have no acceptable outcome at the end of a trace (rules 2, 6, 7, 9 and 11). These are violations
 * only if the system has had enough time.
 */
final class Outcomes {
    private final History history;

    Outcomes(History history) {
        this.history = history;
    }

    /** Returns the open effects and the actors that have not been read since the given moment. */
    List<Violation> open(Moment lastProgress) {
        var open = new ArrayList<Violation>();
        for (var actor :
                history.effects().stream().map(Effect::handler).distinct().toList()) {
            if (!wasRead(actor, lastProgress)) {
                boolean starved = history.hasSlowTicks(actor) || history.hasSlowTicks(Program.topLevel(actor));
                var kind = starved ? Kind.REMINDER_STARVES_MAILBOX : Kind.ACTOR_UNRESPONSIVE;
                open.add(Violation.of(kind, "%s has not answered since %s", actor, lastProgress));
            }
        }
        if (!open.isEmpty()) {
            return open;
        }
        open.addAll(Calls.open(history));
        open.addAll(new Repairs(history).open());
        open.addAll(new Repairs(history).listing());
        // Only the first open effect of a channel is reported, because it holds up the others.
        for (var channel : history.channels()) {
            channel.stream()
                    .flatMap(effect -> fault(effect).map(kind -> describe(kind, effect)).stream())
                    .findFirst()
                    .ifPresent(open::add);
        }
        for (var path : history.commits().incarnations()) {
            for (var reminder : new ReminderTable(history, path).pending()) {
                fault(reminder, lastProgress).ifPresent(kind -> open.add(describe(kind, reminder.effect())));
            }
        }
        return open;
    }

    private boolean wasRead(String actor, Moment since) {
        return history.all(Snapshot.class).stream()
                .anyMatch(each -> each.actor().equals(actor) && each.id() > since.id());
    }

    private Violation describe(Kind kind, Effect effect) {
        var results =
                history.attempts(effect).stream().map(Attempt::result).limit(5).toList();
        return Violation.of(
                kind,
                "%s had %d calls and the attempts %s",
                effect,
                history.calls(effect).size(),
                results);
    }

    private Optional<Kind> fault(Effect effect) {
        if (effect.command() instanceof Command.Call call) {
            if (history.calls(effect).stream().noneMatch(Called::succeeded)) {
                return Optional.of(history.isDeadLetter(effect) ? Kind.CALL_GIVEN_UP : lost(effect, Kind.CALL_LOST));
            } else if (!call.style().hasReply() || mayBeDeleted(effect)) {
                return Optional.empty();
            }
        }
        if (history.mayHave(effect, Result.HANDLED)) {
            return Optional.empty();
        }
        return history.mayBeDeadLetter(effect) && new Promises(history).mayBeGivenUp(effect)
                ? deadLetterFault(effect)
                : Optional.of(whyMissing(effect));
    }

    private Kind whyMissing(Effect effect) {
        var stashes = history.committed(effect, Result.STASHED);
        if (!history.attempts(effect, Result.REFUSED).isEmpty()) {
            return Kind.REFUSAL_UNREPORTED;
        } else if (!stashes.isEmpty()) {
            return mayBeDeleted(stashes.getLast().id()) ? Kind.STASH_DROPPED_BY_DELETION : Kind.STASHED_EFFECT_LOST;
        } else if (!effect.isDelivery() && history.mayBeDeaf(effect.handler())) {
            return Kind.UNHANDLED_EFFECT_LOST;
        } else if (isPoison(effect) && !history.attempts(effect).isEmpty() && !mayBeDeleted(effect)) {
            return Kind.NEVER_DEAD_LETTERED;
        } else if (!effect.isDelivery()) {
            return effect.isCall() ? Kind.REPLY_LOST : Kind.REMINDER_LOST;
        }
        boolean receiverDeletes = history.mayRun(effect.receiver(), Command.Delete.class::isInstance);
        return lost(effect, receiverDeletes ? Kind.LOST_AT_DELETED_RECEIVER : Kind.DELIVERY_LOST);
    }

    private Kind lost(Effect effect, Kind otherwise) {
        if (mayBeDeleted(effect)) {
            return Kind.DELETION_DROPS_DELIVERY;
        }
        boolean imported = history.all(Rewound.class).stream()
                .anyMatch(each -> each.actor().equals(effect.sender()));
        return imported ? Kind.IMPORTED_SENDER_IGNORED : otherwise;
    }

    /** A dead letter is in order if the handler failed or refused, was missing, or ceased to exist. */
    private Optional<Kind> deadLetterFault(Effect effect) {
        var handler = effect.handler();
        boolean justified = history.attempts(effect).stream().anyMatch(each -> !each.changesState())
                || effect.isForExisting() && !hadState(handler, effect)
                || history.mayBeDeaf(handler)
                || history.mayRun(handler, Command.Delete.class::isInstance)
                || history.mayRun(Program.topLevel(handler), Command.Delete.class::isInstance);
        if (justified) {
            return Optional.empty();
        }
        return Optional.of(history.isDeadLetter(effect) ? Kind.NEEDLESS_DEAD_LETTER : whyMissing(effect));
    }

    private boolean hadState(String actor, Effect before) {
        return history.all(Attempt.class).stream()
                .anyMatch(each -> each.actor().equals(actor)
                        && each.id() < before.id()
                        && history.commits().isCommitted(each.id()));
    }

    private Optional<Kind> fault(ReminderTable.Entry reminder, Moment lastProgress) {
        var effect = reminder.effect();
        if (History.repeats(effect)
                || !reminder.isDueSoonAfter(lastProgress)
                || mayBeDeleted(effect)
                || history.isVoidedByImport(effect)
                || history.mayHave(effect, Result.HANDLED)
                || isBackingOff(reminder)) {
            return Optional.empty();
        }
        return history.mayBeDeadLetter(effect) ? deadLetterFault(effect) : Optional.of(whyMissing(effect));
    }

    /** The guarantees set no limit to the attempts of a failing reminder, or to the pause between them. */
    private boolean isBackingOff(ReminderTable.Entry reminder) {
        var effect = reminder.effect();
        boolean isListed = history.inspection(effect.receiver())
                .map(each -> each.reminders().contains(reminder.name()))
                .orElse(true);
        boolean hasFailed = !history.attempts(effect, Result.FAILED).isEmpty();
        return hasFailed && isPoison(effect) || isListed && (hasFailed || history.mayBeDeaf(effect.receiver()));
    }

    private static boolean isPoison(Effect effect) {
        return effect.command().body().contains(new Command.Throw(Command.ALWAYS));
    }

    private boolean mayBeDeleted(Effect effect) {
        return mayBeDeleted(effect.origin());
    }

    /** Whether the incarnation that made the attempt may have deleted its state. */
    private boolean mayBeDeleted(int attempt) {
        var commits = history.commits();
        return history.all(Attempt.class).stream()
                .anyMatch(each -> each.deletes()
                        && !commits.isLost(each.id())
                        && commits.incarnation(each.id()) == commits.incarnation(attempt));
    }
}
