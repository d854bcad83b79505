package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Remedy;
import dev.casty.tests.guarantees.trace.Observation.Answered;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Identified;
import dev.casty.tests.guarantees.trace.Observation.OpenCalls;
import dev.casty.tests.guarantees.trace.Observation.RepairRequested;
import dev.casty.tests.guarantees.trace.Observation.Resolved;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks calls and {@code once} requests. {@link Channels} checks that no call is handled twice. */
final class Calls {
    private final History history;
    private final boolean wasRewound;
    private final List<Violation> violations = new ArrayList<>();

    private Calls(History history) {
        this.history = history;
        wasRewound = !history.all(Rewound.class).isEmpty();
    }

    static List<Violation> check(History history) {
        var check = new Calls(history);
        history.all(Resolved.class).forEach(check::checkResult);
        history.all(Identified.class).forEach(each -> check.checkRequest(history.effect(each.effect())));
        history.effects().stream()
                .filter(each -> each.isInvocation() && !history.isVoidedByImport(each))
                .forEach(check::checkOrder);
        return check.violations;
    }

    /** Returns the calls that had no result when their callers were last read, or have yet to be handled. */
    static List<Violation> open(History history) {
        var latest = new TreeMap<String, OpenCalls>();
        history.all(OpenCalls.class).forEach(each -> latest.put(each.actor(), each));
        var withoutResult = latest.values().stream()
                .flatMap(each -> each.effects().stream())
                .map(history::effect)
                .filter(each -> !(each.isInvocationWithoutDeadline() && history.isVoidedByImport(each)))
                .filter(each -> !isReplyDropped(history, each))
                .map(each -> Violation.of(Kind.RESULT_LOST, "%s has no result", each));
        var unhandled = history.effects().stream()
                .filter(each -> each.isInvocationWithoutDeadline() && isUnhandled(history, each))
                .map(each -> Violation.of(Kind.DELIVERY_LOST, "%s had the attempts %s", each, history.attempts(each)));
        return Stream.concat(withoutResult, unhandled).toList();
    }

    /** A call without a deadline stays open if an operator drops its reply at the receiver, but not the call itself. */
    private static boolean isReplyDropped(History history, Effect call) {
        return call.isInvocationWithoutDeadline()
                && history.all(RepairRequested.class).stream()
                        .anyMatch(each -> each.remedy() == Remedy.DROP
                                && each.actor().equals(call.receiver())
                                && history.targets(each, call));
    }

    /** Even if its caller is deleted, a call is completed. Only the receiver's deletion ends it in the stash. */
    private static boolean isUnhandled(History history, Effect call) {
        return history.commits().isCommitted(call.origin())
                && !history.isVoidedByImport(call)
                && !history.mayBeRepaired(call, Remedy.DROP)
                && !history.mayHave(call, Result.HANDLED)
                && history.attempts(call, Result.REFUSED).isEmpty()
                && !(history.mayHave(call, Result.STASHED)
                        && history.mayRun(call.receiver(), Command.Delete.class::isInstance));
    }

    private void checkResult(Resolved result) {
        var call = history.effect(result.effect());
        if (!result.wasOpen()) {
            violations.add(Violation.of(Kind.UNEXPECTED_RESULT, "%s arrived for %s", result, call));
        }
        boolean isWrong = result.isRefused()
                ? history.attempts(call, Result.REFUSED).isEmpty()
                        || !wasRewound
                                && !history.committed(call, Result.HANDLED).isEmpty()
                : result.reply() == 0 ? !mayBeUnknown(call) : !isHandledBy(call, result.reply());
        if (isWrong) {
            violations.add(Violation.of(Kind.WRONG_RESULT, "%s followed %s", result, history.attempts(call)));
        }
    }

    /** A call without a deadline waits for its reply, unless its receiver is deleted or an operator drops it. */
    private boolean mayBeUnknown(Effect call) {
        return !call.isInvocationWithoutDeadline()
                || history.isVoidedByImport(call)
                || history.mayBeRepaired(call, Remedy.DROP)
                || history.mayRun(call.receiver(), Command.Delete.class::isInstance);
    }

    private boolean isHandledBy(Effect effect, int attempt) {
        return history.attempts(effect, Result.HANDLED).stream().anyMatch(each -> each.id() == attempt);
    }

    private void checkRequest(Effect request) {
        // After the retention, a repetition counts as a new request.
        long expiry = request.at().millis()
                + Duration.ofMinutes(Program.SAFE_RETENTION_MINUTES).toMillis();
        var handled = history.committed(request, Result.HANDLED).stream()
                .filter(each -> each.at().millis() < expiry)
                .toList();
        if (handled.size() > 1) {
            violations.add(Violation.of(Kind.REQUEST_HANDLED_TWICE, "%s was committed by %s", request, handled));
        }
        var replies = history.all(Answered.class).stream()
                .filter(each -> each.effect() == request.id() && each.at().millis() < expiry)
                .map(Answered::reply)
                .distinct()
                .toList();
        if (replies.size() > 1 && !wasRewound || !replies.stream().allMatch(each -> isHandledBy(request, each))) {
            violations.add(Violation.of(Kind.REPLY_CHANGED, "%s had the replies %s", request, replies));
        }
    }

    private void checkOrder(Effect call) {
        for (var handled : history.committed(call, Result.HANDLED)) {
            history.effects().stream()
                    .filter(each -> each.id() > call.id()
                            && each.isDelivery()
                            && each.sender().equals(call.sender())
                            && each.receiver().equals(call.receiver()))
                    .flatMap(each -> history.committed(each, Result.HANDLED).stream())
                    .filter(each -> each.id() < handled.id())
                    .findFirst()
                    .ifPresent(later -> violations.add(overtaken(call, later)));
        }
    }

    private static Violation overtaken(Effect call, Attempt later) {
        return Violation.of(Kind.CALL_OVERTAKEN, "%s was handled after %s", call, later);
    }
}
