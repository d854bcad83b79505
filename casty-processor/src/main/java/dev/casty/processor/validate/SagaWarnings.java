package dev.casty.processor.validate;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.SagaModel.Step;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.stream.Stream;

/** Finds the steps whose effects could remain although their saga is undone. */
public final class SagaWarnings {
    private SagaWarnings() {}

    public static Stream<Violation> of(List<Step> steps) {
        return Stream.concat(
                withoutUndo(steps),
                steps.stream()
                        .filter(each ->
                                each.kind() == SagaModel.Kind.STEP && each.callsAndDelivers() && !each.isRetired())
                        .map(SagaWarnings::mixed));
    }

    private static Stream<Violation> withoutUndo(List<Step> all) {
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

    private static Violation mixed(Step step) {
        return Violation.of(
                        Code.HALF_DONE_SAGA,
                        step.body().method().origin(),
                        "the saga could end half done: " + step.name() + " makes both calls and deliveries")
                .because("if all of its calls are refused, it is not undone, although its deliveries are committed")
                .help("split it into a step for the calls and a later one for the deliveries");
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
