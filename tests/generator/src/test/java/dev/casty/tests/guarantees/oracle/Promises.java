package dev.casty.tests.guarantees.oracle;

import static java.util.stream.Collectors.toMap;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Carried;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks that an effect keeps its destination, its value and its terms in every release (rules 16 and 17). */
final class Promises {
    private final History history;

    Promises(History history) {
        this.history = history;
    }

    /** These checks don't depend on which attempts were committed. */
    List<Violation> checkMeaning() {
        var violations = new ArrayList<Violation>();
        for (var effect : history.effects()) {
            Stream.<Observation>concat(
                            history.attempts(effect).stream()
                                    .filter(each -> !each.actor().equals(effect.handler())),
                            history.calls(effect).stream()
                                    .filter(each -> !each.actor().equals(effect.receiver())))
                    .findFirst()
                    .ifPresent(each -> violations.add(Violation.of(Kind.MISROUTED, "%s led to %s", effect, each)));
        }
        var created = new HashMap<Integer, Carried>();
        for (var value : history.all(Carried.class)) {
            var first = created.computeIfAbsent(value.effect(), _ -> value);
            if (history.effect(value.effect()) == null
                    || value.amount() != first.amount()
                    || value.length() != first.length()
                    || value.hash() != first.hash()) {
                violations.add(Violation.of(Kind.VALUE_CHANGED, "%s became %s", first, value));
            }
        }
        return violations;
    }

    List<Violation> checkTerms() {
        return history.promised().stream()
                .filter(each -> history.isDeadLetter(each) && !mayBeGivenUp(each))
                .map(each -> Violation.of(Kind.GIVEN_UP, "%s is a dead letter after %s", each, history.attempts(each)))
                .toList();
    }

    /** An actor may refuse any message, and deleting its state ends its stashed messages and the replies to it. */
    boolean mayBeGivenUp(Effect effect) {
        boolean mayLackReceiver = effect.isForExisting()
                || !effect.handler().equals(Program.topLevel(effect.handler()))
                        && history.mayRun(Program.topLevel(effect.handler()), Command.Delete.class::isInstance);
        return !history.isUnlimited(effect)
                || mayLackReceiver && !effect.isNeverGivenUp()
                || !history.attempts(effect, Result.REFUSED).isEmpty()
                || (mayEndInStash(effect) || awaitsReply(effect))
                        && history.mayRun(effect.handler(), Command.Delete.class::isInstance);
    }

    /** Like a queued delivery, an unstashed one reaches the next incarnation, if that can be created for it. */
    private boolean mayEndInStash(Effect effect) {
        boolean outlivesDeletion = effect.isDelivery()
                && !effect.isForExisting()
                && effect.receiver().equals(Program.topLevel(effect.receiver()));
        if (!history.mayHave(effect, Result.STASHED)) {
            return false;
        } else if (!outlivesDeletion) {
            return true;
        }
        var attempts = history.all(Attempt.class).stream().collect(toMap(Attempt::id, each -> each));
        return attempts.values().stream()
                .filter(Attempt::deletes)
                .flatMap(deletion -> Stream.iterate(deletion, Objects::nonNull, each -> attempts.get(each.parent()))
                        .takeWhile(each -> !unstashes(each)))
                .anyMatch(each -> each.effect() == effect.id() && each.result() == Result.STASHED);
    }

    private static boolean unstashes(Attempt attempt) {
        return attempt.result() == Result.HANDLED && attempt.commands().contains(new Command.Unstash());
    }

    private static boolean awaitsReply(Effect effect) {
        return effect.command() instanceof Command.Call call && call.style().hasReply();
    }
}
