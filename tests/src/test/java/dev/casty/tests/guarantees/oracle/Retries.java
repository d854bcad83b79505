package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Remedy;
import dev.casty.tests.guarantees.program.Setup;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.GaveUp;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Warning;
import java.util.ArrayList;
import java.util.List;

/** Checks the retry policy, and that failures are logged (rules 11 and 12). */
final class Retries {
    private static final int DEFAULT_ATTEMPTS = 3;
    /** More than any supervision in a program grants. */
    private static final int MAX_ATTEMPTS = 12;
    /** The minute after which a warning is due, with a margin for a runtime that only looks at the next attempt. */
    private static final long SILENCE_MILLIS = 75_000;

    private final History history;
    private final Program program;
    private final List<Violation> violations = new ArrayList<>();

    private Retries(History history) {
        this.history = history;
        program = history.trace().program();
    }

    static List<Violation> check(History history) {
        var check = new Retries(history);
        history.all(GaveUp.class).forEach(check::checkRestartLimit);
        // Any fault may lose an attempt count or a log line together with the process.
        if (history.isHealthyUntil(Integer.MAX_VALUE)) {
            var sentOnce = history.promised().stream()
                    .filter(each -> !history.mayBeRepaired(each, Remedy.RESEND))
                    .toList();
            sentOnce.forEach(check::checkAttempts);
            sentOnce.stream().filter(Effect::isCall).forEach(check::checkReplyRetry);
            check.checkLogged(
                    Kind.FAILING_CALL_NOT_LOGGED,
                    history.promised().stream().filter(check::failsLong).toList());
            check.checkLogged(
                    Kind.DEAD_LETTER_NOT_LOGGED,
                    history.promised().stream().filter(history::isParked).toList());
        }
        return check.violations;
    }

    private void checkRestartLimit(GaveUp event) {
        if (event.becauseOfEffect() && program.setup(event.actor()).supervision() != Setup.OnFailure.STOP) {
            violations.add(Violation.of(Kind.EFFECT_EXHAUSTS_RESTARTS, "%s", event));
        }
    }

    private void checkAttempts(Effect effect) {
        int failures = history.attempts(effect, Result.FAILED).size();
        var handler = effect.handler();
        if (failures > MAX_ATTEMPTS && !history.mayEnd(handler) && !history.mayEnd(effect.sender())) {
            violations.add(Violation.of(Kind.TOO_MANY_ATTEMPTS, "%s failed %d times", effect, failures));
        } else if (failures > 0
                && failures < DEFAULT_ATTEMPTS
                && history.isParked(effect)
                && program.setup(handler).supervision() == Setup.OnFailure.DEFAULT
                && !history.mayBeDeaf(handler)
                && !history.mayEnd(handler)) {
            violations.add(
                    Violation.of(Kind.TOO_FEW_ATTEMPTS, "%s was dead-lettered after %d attempts", effect, failures));
        }
    }

    private void checkReplyRetry(Effect effect) {
        var failures = history.attempts(effect, Result.FAILED);
        if (failures.isEmpty() || history.mayEnd(effect.sender()) || hasFailingParent(effect.sender())) {
            return;
        }
        history.calls(effect).stream()
                .filter(each -> each.id() > failures.getFirst().id()
                        && !history.mayRebalance(each.at().millis()))
                .findFirst()
                .ifPresent(call -> violations.add(
                        Violation.of(Kind.CALL_REPEATED_FOR_REPLY, "%s followed %s", call, failures.getFirst())));
    }

    /** A parent that restarts ends the activation of its child, and with it a reply that was not yet committed. */
    private boolean hasFailingParent(String actor) {
        var top = Program.topLevel(actor);
        return !top.equals(actor)
                && (history.mayRun(top, Command.Throw.class::isInstance) || history.mayBeRestarted(top));
    }

    private boolean failsLong(Effect effect) {
        var failed =
                history.calls(effect).stream().filter(each -> !each.succeeded()).toList();
        return !failed.isEmpty()
                && failed.getLast().at().millis() - failed.getFirst().at().millis() > SILENCE_MILLIS
                && !history.mayEnd(effect.sender());
    }

    /** Logging is rate-limited per class, so one warning that names both ends of any of the effects is enough. */
    private void checkLogged(Kind kind, List<Effect> effects) {
        boolean logged = history.all(Warning.class).stream()
                .anyMatch(line -> effects.stream().anyMatch(each -> namesBothEnds(line.text(), each)));
        if (!effects.isEmpty() && !logged) {
            violations.add(
                    Violation.of(kind, "no warning names the sender and the receiver of %s", effects.getFirst()));
        }
    }

    private static boolean namesBothEnds(String line, Effect effect) {
        return line.contains(effect.sender()) && line.contains(effect.receiver());
    }
}
