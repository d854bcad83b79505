package dev.casty.processor.validate;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.SagaModel.Step;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.stream.Stream;

/** Finds the steps of a saga whose effect would remain if a later step failed, although no point of no return is declared. */
public final class SagaWarnings {
    private SagaWarnings() {}

    public static Stream<Violation> of(List<Step> all) {
        var steps = all.stream()
                .filter(each -> !each.isOptional() && !each.isRetired())
                .toList();
        return steps.stream()
                .takeWhile(each -> !each.isPointOfNoReturn())
                .filter(each -> hasEffect(each) && each.undo() == null)
                .flatMap(step -> steps.stream()
                        .skip(steps.indexOf(step) + 1L)
                        .filter(each -> hasEffect(each) || each.timeout() != null)
                        .limit(1)
                        .map(later -> halfDone(step, later)));
    }

    /** A step without parameters is assumed to change only the saga's fields. */
    private static boolean hasEffect(Step step) {
        return step.kind() == SagaModel.Kind.STEP
                && !step.body().method().parameters().isEmpty();
    }

    private static Violation halfDone(Step step, Step later) {
        return Violation.of(
                        Code.HALF_DONE_SAGA,
                        step.body().method().origin(),
                        "the saga could end half done: " + step.name() + " has no undo method, and " + later.name()
                                + " can fail after it")
                .help(
                        "if it can't be undone, declare it with @Step(pointOfNoReturn = true), so that a later failure"
                                + " waits for an operator;",
                        "otherwise give it an undo method, which may be empty if the step is harmless");
    }
}
