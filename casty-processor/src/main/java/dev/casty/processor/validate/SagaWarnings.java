package dev.casty.processor.validate;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.SagaModel.Kind;
import dev.casty.processor.model.SagaModel.Step;
import dev.casty.processor.model.StepEffects;
import dev.casty.processor.model.StepEffects.Trait;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a step that can leave its saga with some of its effects: because nothing reverses the step, because its undo method
 * doesn't match what has happened, or because the saga doesn't learn of its failure.
 */
public final class SagaWarnings {
    private static final String DECLARE = "declare it with @Step(pointOfNoReturn = true)";
    private static final String ADD_UNDO = "give it an undo method, which may be empty if the step is harmless";

    private final List<Step> steps;
    private final Step step;
    private final StepEffects effects;

    /** Whether the compiler requires undo methods and the runtime tracks asks, which makes several warnings obsolete. */
    private final boolean hasContract;

    /** Whether the author has said that external work outlasts the step's calls. A service alone may be a lookup. */
    private final boolean declaresRequest;

    private SagaWarnings(List<Step> steps, Step step) {
        this.steps = steps;
        this.step = step;
        effects = step.effects();
        hasContract = step.contract() != null;
        declaresRequest = step.contract() != null && step.contract().requests();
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
                    hasContract
                            ? "if all of its calls are refused, the saga waits for an operator, because its deliveries"
                                    + " are committed"
                            : "if all of its calls are refused, it is not undone, although its deliveries are"
                                    + " committed",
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
        if (step.isPointOfNoReturn() || isPastPointOfNoReturn(step)) {
            return Optional.empty();
        } else if (step.isOptional()) {
            return !hasContract && effects.has(Trait.MESSAGES_ACTORS)
                    ? outlived("move it after the point of no return or to the end of the saga;", "or " + ADD_UNDO)
                    : Optional.empty();
        } else if (effects.has(Trait.USES_SERVICE, Trait.CALLS)
                && !declaresRequest
                && !(hasContract && step.trustsRefusal())) {
            return warn(
                    "uses a service and calls actors, but is not declared as the point of no return",
                    "if its calls are refused, the saga is undone, although the service may have done its work",
                    "if it can't be undone, " + DECLARE + ", so that a refused call waits for an operator;",
                    "otherwise use the service in a step of its own, with an undo method that may be empty");
        } else if (isFinal(step)) {
            return undeclaredPoint();
        } else if (!effects.has(Trait.HAS_EFFECT)) {
            return Optional.empty();
        }
        return outlived(
                        "if it can't be undone, " + DECLARE + ", so that a later failure waits for an operator;",
                        "otherwise " + ADD_UNDO)
                .or(this::partlyRefused);
    }

    /** The author may take the step for harmless, and expect a later failure to undo the saga. */
    private Optional<Violation> undeclaredPoint() {
        return steps.stream()
                .skip(steps.indexOf(step) + 1L)
                .filter(each ->
                        each.kind() == Kind.STEP ? canUndoSaga(each) : each.timeout() != null && !each.isOptional())
                .findFirst()
                .flatMap(later -> warn(
                        "has no undo method, and " + later.name() + " can fail after it",
                        "that makes it a point of no return, so such a failure waits for an operator",
                        "if it can't be undone, " + DECLARE + ";",
                        "otherwise " + ADD_UNDO));
    }

    private Optional<Violation> outlived(String... help) {
        return steps.stream()
                .skip(steps.indexOf(step) + 1L)
                .filter(each -> canUndoSaga(each) && !isPastPointOfNoReturn(each))
                .findFirst()
                .map(later -> violation("has no undo method, and "
                                + (later.kind() == Kind.STEP
                                        ? later.name() + " can fail after it"
                                        : "the saga can be canceled while it waits at " + later.name()))
                        .help(help));
    }

    private Optional<Violation> partlyRefused() {
        return effects.has(Trait.CALLS_SEVERAL)
                ? warn(
                        "makes several calls, and has no undo method",
                        "if one call is refused, the saga is undone, although the other calls have taken effect",
                        "if it can't be undone, " + DECLARE + ", so that a refused call waits for an operator;",
                        "otherwise give it an undo method that reverses the calls that @OnResult has recorded as done")
                : Optional.empty();
    }

    private Optional<Violation> mismatchedUndo(String undo) {
        var reversal = step.undoEffects();
        if (isPastPointOfNoReturn(step) && !step.isOptional()) {
            return Optional.empty();
        } else if ((effects.has(Trait.LOOPS_OVER_SERVICE) || (!hasContract && effects.has(Trait.ASKS_SEVERAL)))
                && effects.has(Trait.REFUSES)
                && !effects.has(Trait.INVOKES_ITS_UNDO)) {
            return warn(
                    (effects.has(Trait.LOOPS_OVER_SERVICE) ? "uses a service in a loop" : "makes several asks")
                            + ", and can be refused",
                    "a step whose first attempt is refused is not undone, so the requests before the refusal remain",
                    "catch the refusal in the step, invoke " + undo + ", and throw the refusal again;",
                    "or make each request in a step of its own");
        } else if (!hasContract
                && effects.has(Trait.ASKS)
                && reversal.has(Trait.MESSAGES_ACTORS)
                && reversesAsk(reversal)) {
            return warn(
                    "asks an actor, and " + undo + " reverses that with a call or a delivery",
                    "the saga can't know whether a failed ask took effect, so " + undo + " may reverse nothing",
                    "replace the ask with ctx.call, in a step that does no external work");
        } else if (effects.has(Trait.CALLS_SEVERAL)
                && reversal.has(Trait.MESSAGES_ACTORS)
                && !effects.has(Trait.RESULTS_ARE_RECORDED)) {
            return warn(
                    "makes several calls, but no @OnResult method records which of them are done",
                    "if only some of them are refused, " + undo + " reverses the refused calls too",
                    "record the results in a field, and let " + undo + " skip the refused calls;",
                    "or make each call in a step of its own");
        }
        return step.contract() == null ? Optional.empty() : doubtfulUndo(undo, step.contract());
    }

    /** Finds the shapes for which a failed step leaves the runtime without a verdict. */
    private Optional<Violation> doubtfulUndo(String undo, SagaModel.Contract contract) {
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
                && contract.reach() == SagaModel.Reach.BOTH) {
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

    /** An ask is only a lookup if the undo method leaves its receiver alone, or if the step calls that receiver too. */
    private boolean reversesAsk(StepEffects reversal) {
        if (effects.asked().isEmpty() || reversal.receivers().isEmpty()) {
            return !effects.has(Trait.MESSAGES_ACTORS);
        }
        return !Collections.disjoint(effects.asked(), reversal.receivers())
                && (!effects.has(Trait.MESSAGES_ACTORS)
                        || (!effects.receivers().isEmpty()
                                && Collections.disjoint(effects.asked(), effects.receivers())));
    }

    /** A saga that waits can be canceled, even if the wait is optional or has no timeout. */
    private static boolean canUndoSaga(Step later) {
        return later.kind() != Kind.STEP
                || (!later.isOptional()
                        && (later.timeout() != null
                                || later.effects().has(Trait.HAS_EFFECT)
                                || later.effects().has(Trait.REFUSES)));
    }

    private boolean isPastPointOfNoReturn(Step later) {
        return certainlyBefore(later).anyMatch(this::isFinal);
    }

    /** The runtime infers a point of no return from the steps that a saga has completed, not from those it has skipped. */
    private boolean isFinal(Step candidate) {
        return candidate.isAlwaysFinal()
                || (SagaModel.isFinal(steps, candidate)
                        && certainlyBefore(candidate).anyMatch(each -> each.undo() != null));
    }

    private Stream<Step> certainlyBefore(Step later) {
        return steps.subList(0, steps.indexOf(later)).stream()
                .filter(each -> !each.isOptional() && (each.isAlwaysRun() || each.sharesConditionWith(later)));
    }

    private Optional<Violation> warn(String problem, String consequence, String... help) {
        return Optional.of(violation(problem).because(consequence).help(help));
    }

    private Violation violation(String problem) {
        return Violation.of(
                Code.HALF_DONE_SAGA, step.origin(), "the saga could end half done: " + step.name() + " " + problem);
    }
}
