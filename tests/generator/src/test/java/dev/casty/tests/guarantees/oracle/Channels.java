package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Remedy;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Called;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;

/** Checks that deliveries are handled once, in order and under a unique id (rules 3, 4, 5, 9 and 10). */
final class Channels {
    private final History history;
    private final Commits commits;
    private final List<Violation> violations = new ArrayList<>();

    private Channels(History history) {
        this.history = history;
        commits = history.commits();
    }

    static List<Violation> check(History history) {
        var check = new Channels(history);
        history.effects().stream()
                .filter(each -> (each.isDelivery() || each.isCall()) && !history.isVoidedByImport(each))
                .forEach(check::checkHandledOnce);
        for (var all : history.channels()) {
            // A resent message goes to the end of its channel.
            var channel = all.stream()
                    .filter(each -> !history.mayBeRepaired(each, Remedy.RESEND))
                    .toList();
            if (all.getFirst().isDelivery()) {
                history.orderedParts(channel).forEach(check::checkOrder);
                history.orderedParts(channel).forEach(check::checkOrderAfterUnstashing);
            } else if (history.all(Rewound.class).isEmpty()) {
                check.checkCallOrder(channel);
            }
        }
        history.effects().stream()
                .filter(each -> each.isInMemory()
                        && history.attempts(each, Result.HANDLED).size() > 1)
                .forEach(each -> check.violations.add(
                        Violation.of(Kind.HANDLED_TWICE, "%s ran in %s", each, history.attempts(each))));
        return check.violations;
    }

    /** Ids are compared across the whole trace, including the parts that a restore has undone. */
    static List<Violation> checkIds(History history) {
        var violations = new ArrayList<Violation>();
        var owners = new HashMap<String, Effect>();
        for (var effect : history.effects()) {
            var ids = history.deliveryIds(effect);
            // A restored row of the outbox becomes a new delivery.
            boolean mayBeRelayedAgain = effect.sender().equals(Program.RELAY)
                    && !history.all(Rewound.class).isEmpty();
            if (ids.size() > 1 && !mayBeRelayedAgain) {
                violations.add(Violation.of(Kind.DELIVERY_ID_CHANGED, "%s arrived with the ids %s", effect, ids));
            }
            for (var id : ids) {
                var owner = owners.putIfAbsent(id, effect);
                if (owner != null) {
                    violations.add(
                            Violation.of(Kind.DELIVERY_ID_REUSED, "%s is the id of %s and %s", id, owner, effect));
                }
            }
        }
        return violations;
    }

    private void checkHandledOnce(Effect effect) {
        var handled = history.committed(effect, Result.HANDLED);
        if (handled.isEmpty()) {
            return;
        }
        if (commits.isLost(effect.origin())) {
            var kind = history.has(Fault.LOST_COMMITS) ? Kind.TRANSFER_HALF_LOST : Kind.EFFECT_WITHOUT_COMMIT;
            violations.add(Violation.of(kind, "the sender lost %s, but %s was committed", effect, handled.getFirst()));
        }
        if (handled.size() > 1) {
            violations.add(Violation.of(duplicate(effect, handled), "%s was committed by %s", effect, handled));
        }
        if (effect.isDelivery() && history.isParked(effect)) {
            violations.add(Violation.of(Kind.TWO_OUTCOMES, "the dead letter %s was committed by %s", effect, handled));
        }
    }

    private Kind duplicate(Effect effect, List<Attempt> handled) {
        if (commits.incarnation(handled.getFirst().id())
                != commits.incarnation(handled.getLast().id())) {
            return Kind.HANDLED_AGAIN_BY_SUCCESSOR;
        } else if (!history.attempts(effect, Result.STASHED).isEmpty()) {
            return Kind.STASHED_EFFECT_HANDLED_TWICE;
        }
        return effect.isCall() ? Kind.REPLY_HANDLED_TWICE : Kind.HANDLED_TWICE;
    }

    /** A delivery arrives when it is first stashed or handled. Doubts are resolved in favor of the runtime. */
    private void checkOrder(List<Effect> channel) {
        Effect latest = null;
        int latestArrival = 0;
        for (var effect : channel) {
            var arrivals =
                    history.attempts(effect).stream().map(Attempt::id).sorted().toList();
            var certain = arrivals.stream().filter(commits::isCommitted).findFirst();
            if (certain.isEmpty()) {
                continue;
            }
            if (latest != null && certain.get() < latestArrival) {
                boolean sameSender = commits.incarnation(latest.origin()) == commits.incarnation(effect.origin());
                var kind = sameSender ? Kind.OUT_OF_ORDER : Kind.OUT_OF_ORDER_ACROSS_INCARNATIONS;
                violations.add(Violation.of(kind, "%s overtook %s", effect, latest));
            }
            int earliest = arrivals.stream()
                    .filter(each -> !commits.isLost(each))
                    .findFirst()
                    .orElseThrow();
            if (earliest > latestArrival) {
                latest = effect;
                latestArrival = earliest;
            }
        }
    }

    /** Later deliveries may pass a stashed one, but only until the receiver unstashes it. */
    private void checkOrderAfterUnstashing(List<Effect> channel) {
        for (var effect : channel) {
            var handled = history.committed(effect, Result.HANDLED);
            if (handled.isEmpty() || history.committed(effect, Result.STASHED).isEmpty()) {
                continue;
            }
            int handledAt = handled.getFirst().id();
            int unstashedAt = unstashing(handledAt);
            channel.stream()
                    .filter(later -> later.id() > effect.id())
                    .filter(later -> history.committed(later, Result.HANDLED).stream()
                            .anyMatch(each -> unstashedAt < each.id() && each.id() < handledAt))
                    .findFirst()
                    .ifPresent(later -> violations.add(
                            Violation.of(Kind.UNSTASHED_EFFECT_OVERTAKEN, "%s overtook %s", later, effect)));
        }
    }

    /** Returns the first committed attempt that unstashed in the incarnation of the given one, or else that one. */
    private int unstashing(int attempt) {
        return history.all(Attempt.class).stream()
                .filter(each ->
                        each.result() == Result.HANDLED && each.commands().contains(new Command.Unstash()))
                .mapToInt(Attempt::id)
                .filter(each -> commits.isCommitted(each) && commits.incarnation(each) == commits.incarnation(attempt))
                .min()
                .orElse(attempt);
    }

    private void checkCallOrder(List<Effect> channel) {
        var calls = channel.stream()
                .flatMap(each -> history.calls(each).stream())
                .sorted(Comparator.comparingInt(Called::id))
                .toList();
        Called newest = null;
        for (var call : calls) {
            if (newest == null || call.effect() >= newest.effect()) {
                newest = call;
            } else if (!isRepeatedAfterPause(call, newest)) {
                boolean repaired =
                        history.calls(history.effect(newest.effect())).getLast().id() > call.id();
                violations.add(Violation.of(
                        repaired ? Kind.CALLS_REPLAYED : Kind.STALE_CALL_WINS, "%s came after %s", call, newest));
            }
        }
    }

    /** A paused instance may resume after it has been replaced, even in the middle of its handler, where nothing can fence it off. */
    private boolean isRepeatedAfterPause(Called call, Called newest) {
        return call.instance() < newest.instance()
                && history.calls(history.effect(call.effect())).getFirst().id() < newest.id()
                && history.all(Injected.class).stream()
                        .anyMatch(each -> each.fault() == Fault.PAUSE && each.id() < newest.id());
    }
}
