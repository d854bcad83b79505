package dev.casty.processor.validate;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.SagaModel.Kind;
import dev.casty.processor.model.SagaModel.Step;
import dev.casty.processor.model.StepEffects;
import dev.casty.processor.model.StepEffects.Trait;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a step that can leave its saga with some of its effects: because nothing reverses the step, because its undo method
 * doesn't match what has happened, or because the saga doesn't learn of its failure.
 */
public final class SagaWarnings {

    private final List<Step> steps;
    private final Step step;
    private final StepEffects effects;

    /** Whether the author has said that external work outlasts the step's calls. A service alone may be a lookup. */
    private final boolean declaresRequest;

    private SagaWarnings(List<Step> steps, Step step) {
        this.steps = steps;
        this.step = step;
        effects = step.effects();
        declaresRequest = step.contract().requests();
    }

    /** Returns at most one warning for each step. */
    public static Stream<Violation> of(List<Step> all) {
        var steps = all.stream().filter(each -> !each.isRetired()).toList();
        return steps.stream()
                .filter(each -> each.kind() == Kind.STEP)
                .flatMap(each -> new SagaWarnings(steps, each).check().stream());
    }

    private Optional<Violation> check() {
        var undo = step.undo();
        return unnoticedFailure().or(() -> undo == null ? missingUndo() : mismatchedUndo(undo.name()));
    }

    private Optional<Violation> unnoticedFailure() {
        if (effects.has(Trait.RUNS_TRANSACTION) && !effects.has(Trait.RUNS_ONLY_A_TRANSACTION)) {
            return warn(
                    "runs a transaction that is not idempotent, or not its only request",
                    "a step's transaction is rejected without an id, and the step is undone only if it was committed",
                    "run it with once(id.toString()), in a step of its own");
        } else if (effects.has(Trait.CALLS, Trait.DELIVERS) && !declaresRequest) {
            return warn(
                    "makes both calls and deliveries",
                    "if all of its calls are refused, the saga waits for an operator, because its deliveries"
                            + " are committed",
                    "split it into a step for the calls and a later one for the deliveries");
        }
        return effects.refusers().stream()
                .findFirst()
                .flatMap(receiver -> warn(
                        "delivers a message that " + receiver.simpleName() + " can refuse",
                        "the saga doesn't learn of a refused delivery, and continues as if it had succeeded",
                        useCall(receiver)))
                .or(this::unheardRefusal);
    }

    private Optional<Violation> unheardRefusal() {
        return effects.unheard().stream()
                .findFirst()
                .flatMap(receiver -> warn(
                        "sends a message that " + receiver.simpleName()
                                + " can refuse, and doesn't wait for the outcome",
                        "the saga continues as if it had succeeded, even if it is refused or lost",
                        useCall(receiver)));
    }

    private static String useCall(ClassName receiver) {
        return "send it with ctx.call, and add an @OnResult(" + receiver.simpleName() + ".class) method";
    }

    private Optional<Violation> missingUndo() {
        boolean mayLeaveRequest =
                effects.has(Trait.USES_SERVICE, Trait.CALLS) && !declaresRequest && !step.trustsRefusal();
        if (!mayLeaveRequest || step.isOptional() || step.isPointOfNoReturn() || isPastPointOfNoReturn()) {
            return Optional.empty();
        }
        return warn(
                "uses a service and calls actors, but is not declared as the point of no return",
                "if its calls are refused, the saga is undone, although the service may have done its work",
                "if it can't be undone, declare it with @Step(pointOfNoReturn = true), so that a refused call waits"
                        + " for an operator;",
                "otherwise use the service in a step of its own, with an undo method that may be empty");
    }

    private Optional<Violation> mismatchedUndo(String undo) {
        var reversal = step.undoEffects();
        if (isPastPointOfNoReturn() && !step.isOptional()) {
            return Optional.empty();
        } else if (effects.has(Trait.LOOPS_OVER_SERVICE, Trait.REFUSES) && !effects.has(Trait.INVOKES_ITS_UNDO)) {
            return warn(
                    "uses a service in a loop, and can be refused",
                    "a step whose first attempt is refused is not undone, so the requests before the refusal remain",
                    "catch the refusal in the step, invoke " + undo + ", and throw the refusal again;",
                    "or make each request in a step of its own");
        } else if (effects.has(Trait.CALLS_SEVERAL)
                && reversal.has(Trait.MESSAGES_ACTORS)
                && !effects.has(Trait.RESULTS_ARE_RECORDED)) {
            return warn(
                    "makes several calls, but no @OnResult method records which of them are done",
                    "if only some of them are refused, " + undo + " reverses the refused calls too",
                    "record the results in a field, and let " + undo + " skip the refused calls;",
                    "or make each call in a step of its own");
        }
        return doubtfulUndo(undo);
    }

    /** Finds the shapes for which a failed step leaves the runtime without a verdict. */
    private Optional<Violation> doubtfulUndo(String undo) {
        var reversal = step.undoEffects();
        boolean changesWithAsk = effects.has(Trait.ASKS, Trait.USES_REQUEST_ID) && !effects.has(Trait.RUNS_TRANSACTION);
        if (changesWithAsk
                && (effects.has(Trait.ASKS_SEVERAL) || effects.has(Trait.CALLS))
                && (reversal.has(Trait.MESSAGES_ACTORS) || reversal.has(Trait.ASKS))) {
            return warn(
                    "makes a once ask and a further request",
                    "if it fails between them, " + undo + " may reverse too much, or the saga waits for an operator",
                    "make each change with ctx.call, in a step of its own");
        } else if (effects.has(Trait.USES_SERVICE)
                && !effects.has(Trait.MESSAGES_ACTORS)
                && !effects.has(Trait.ASKS)
                && reversal.has(Trait.MESSAGES_DURABLE_ACTOR)
                && step.contract().reachesActors()) {
            return warn(
                    "uses a service, and " + undo + " sends a message to a durable actor",
                    "if the step fails, the saga can't tell whether that message reverses anything, and leaves it to"
                            + " an operator",
                    "let " + undo
                            + " use only the service, and send the message from the undo method of a step of its own;",
                    "or replace the service with ctx.call to that actor");
        } else if (effects.has(Trait.CALLS) && step.hasUndeclaredRequest()) {
            return warn(
                    "calls actors, and makes a request to a service without a StepId",
                    "if its calls are refused, " + undo + " doesn't run, and the saga leaves a report for an operator",
                    "use the service in a step of its own, or give the step a StepId parameter;",
                    "if the request needs no undo, declare trustRefusal = true");
        }
        return Optional.empty();
    }

    /** Only the steps that a saga has certainly completed count, not those that it may have skipped. */
    private boolean isPastPointOfNoReturn() {
        return steps.subList(0, steps.indexOf(step)).stream()
                .filter(each -> !each.isOptional() && (each.isAlwaysRun() || each.sharesConditionWith(step)))
                .anyMatch(Step::isFinal);
    }

    private Optional<Violation> warn(String problem, String consequence, String... help) {
        var summary = "the saga could end half done: " + step.name() + " " + problem;
        return Optional.of(Violation.of(Code.HALF_DONE_SAGA, step.origin(), summary)
                .because(consequence)
                .help(help));
    }
}
