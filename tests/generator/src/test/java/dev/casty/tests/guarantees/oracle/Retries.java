package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Remedy;
import dev.casty.tests.guarantees.program.Setup;
import dev.casty.tests.guarantees.trace.Observation.Deployed;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.GaveUp;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Limited;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Stuck;
import dev.casty.tests.guarantees.trace.Observation.Warning;
import java.util.ArrayList;
import java.util.List;

/** Checks the retry policy, and that failures are logged (rules 11 and 12). */
final class Retries {
    /** The highest limit that a release declares. {@link Promises} checks the effects without one. */
    private static final int FIRST_LIMIT = 3;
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
        if (!history.all(Deployed.class).isEmpty()) {
            history.promised().forEach(check::checkLimitIsKept);
        }
        // Any fault may lose an attempt count or a log line together with the process.
        if (history.isHealthyUntil(Integer.MAX_VALUE)) {
            var sentOnce = history.promised().stream()
                    .filter(each -> !history.mayBeRepaired(each, Remedy.RESEND))
                    .toList();
            sentOnce.stream().filter(each -> !history.isUnlimited(each)).forEach(check::checkAttempts);
            sentOnce.stream().filter(Effect::isCall).forEach(check::checkReplyRetry);
            history.promised().stream().filter(check::failsLong).forEach(check::checkReportedAsStuck);
            check.checkLogged(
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
                && failures < FIRST_LIMIT
                && history.attempts(effect, Result.REFUSED).isEmpty()
                && history.isParked(effect)
                && program.setup(handler).supervision() == Setup.OnFailure.DEFAULT
                && !history.mayBeDeaf(handler)
                && !history.mayEnd(handler)) {
            violations.add(
                    Violation.of(Kind.TOO_FEW_ATTEMPTS, "%s was dead-lettered after %d attempts", effect, failures));
        }
    }

    /** A fault may restart the count, so it can add attempts but never take any away. A refusal ends them at once. */
    private void checkLimitIsKept(Effect effect) {
        var receiver = effect.receiver();
        if (!effect.isDelivery()
                || history.isUnlimited(effect)
                || effect.isForExisting()
                || effect.sender().equals(Program.RELAY)
                || program.setup(receiver).supervision() != Setup.OnFailure.DEFAULT
                || history.mayBeDeaf(receiver)
                || history.mayEnd(receiver)) {
            return;
        }
        int limit = history.all(Limited.class).stream()
                .filter(each -> each.effect() == effect.id())
                .mapToInt(Limited::attempts)
                .findFirst()
                .orElseThrow();
        var failures = history.attempts(effect, Result.FAILED);
        boolean isRefused = !history.attempts(effect, Result.REFUSED).isEmpty();
        if (history.isParked(effect) && !isRefused && failures.size() < limit || exceeds(effect, limit)) {
            violations.add(
                    Violation.of(Kind.RETRY_LIMIT_CHANGED, "%s had the limit %d, but %s", effect, limit, failures));
        }
    }

    /** Judges only the attempts since a single node last restarted. Those of its graceful shutdown count as well. */
    private boolean exceeds(Effect effect, int limit) {
        var faults = history.all(Injected.class);
        return program.storage().isOneProcess()
                && faults.stream().allMatch(each -> each.fault() == Fault.CRASH || each.fault() == Fault.RESTART)
                && !history.mayEnd(effect.sender())
                && !history.mayBeRepaired(effect, Remedy.RESEND)
                && history.attempts(effect, Result.FAILED).stream()
                                .filter(each -> each.id() > faults.getLast().id())
                                .count()
                        > 2L * limit;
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

    /** Listeners hear of every stuck effect, whereas a warning names only one of those that fail alike. */
    private void checkReportedAsStuck(Effect effect) {
        boolean isReported = history.all(Stuck.class).stream()
                .anyMatch(each ->
                        each.sender().equals(effect.sender()) && each.receiver().equals(effect.receiver()));
        boolean isLogged = history.all(Warning.class).stream()
                .map(Warning::text)
                .filter(line -> line.contains("has been stuck"))
                .anyMatch(line -> history.effects().stream().anyMatch(each -> namesBothEnds(line, each)));
        if (!isReported || !isLogged) {
            violations.add(Violation.of(
                    Kind.FAILING_CALL_NOT_LOGGED,
                    "no %s reports %s as stuck",
                    isLogged ? "listener" : "warning",
                    effect));
        }
    }

    /** Logging is rate-limited per class, so one warning that names both ends of any of the dead letters is enough. */
    private void checkLogged(List<Effect> effects) {
        boolean logged = history.all(Warning.class).stream()
                .anyMatch(line -> effects.stream().anyMatch(each -> namesBothEnds(line.text(), each)));
        if (!effects.isEmpty() && !logged) {
            violations.add(Violation.of(
                    Kind.DEAD_LETTER_NOT_LOGGED,
                    "no warning names the sender and the receiver of %s",
                    effects.getFirst()));
        }
    }

    private static boolean namesBothEnds(String line, Effect effect) {
        return line.contains(effect.sender()) && line.contains(effect.receiver());
    }
}
