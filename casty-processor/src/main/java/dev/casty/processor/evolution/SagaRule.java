package dev.casty.processor.evolution;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.SagaModel.Step;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.StepFacts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that a saga keeps what running sagas rely on: its steps with their kinds and their order, its undo methods and its
 * point of no return.
 */
record SagaRule(Evolution evolution, SagaHistory history) {

    /** Returns the violations of the first check that finds any, because fixing them changes what the later ones see. */
    static List<Violation> check(Evolution evolution) {
        var history = new SagaHistory(evolution);
        if (history.lines().isEmpty()) {
            return List.of();
        }
        var rule = new SagaRule(evolution, history);
        return Stream.<Supplier<Stream<Violation>>>of(
                        rule::checkPositions,
                        rule::checkObligations,
                        new SagaReplacementRule(history)::check,
                        new SagaPairRule(history)::check)
                .map(each -> each.get().toList())
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private Stream<Violation> checkPositions() {
        var violations = new LinkedHashMap<String, Violation>();
        history.lines().stream()
                .sorted((left, right) -> StepFacts.trait(left).compareTo(StepFacts.trait(right)))
                .forEach(line -> history.step(line.name())
                        .map(step -> checkPosition(step, line))
                        .orElseGet(() -> Optional.of(removed(line)))
                        .ifPresent(each -> violations.putIfAbsent(line.name(), each)));
        return violations.values().stream();
    }

    private Violation removed(Fact line) {
        var origin = history.steps().stream().findFirst().map(Step::origin).orElseGet(evolution::origin);
        return Violation.of(
                        Code.STRANDED_SAGA,
                        origin,
                        "the step " + line.name() + " was removed, but sagas may be running")
                .because(evolution.quoted(line))
                .help(
                        "if it was renamed, add @StableName(\"" + line.name() + "\") to its method;",
                        "otherwise keep it and mark it @Retired, so that running sagas finish it and later ones skip"
                                + " it.",
                        "Once all sagas that started before its retirement have ended, delete the lines that mention"
                                + " it from " + evolution.file());
    }

    private Optional<Violation> checkPosition(Step step, Fact line) {
        // Such as "await after car".
        var words = List.of(line.type().split(" ", -1));
        if (!step.kind().word().equals(words.getFirst())) {
            return Optional.of(mustBeReplaced(step, "is now a @" + step.kind().annotation() + " method", line, step));
        }
        return history.step(words.getLast())
                .filter(each -> words.size() > 1 && history.before(each).contains(step))
                .map(predecessor -> mustBeReplaced(
                        step,
                        "was moved before " + predecessor.name(),
                        line,
                        // The replacement of an @Await method would need another message.
                        step.kind() == SagaModel.Kind.AWAIT ? predecessor : step));
    }

    private Violation mustBeReplaced(Step step, String change, Fact line, Step replaced) {
        return history.violation(Code.STRANDED_SAGA, step, change, List.of(line))
                .help(
                        "restore " + replaced.name() + " as and where it was, add the changed step under a new name,"
                                + " and mark " + replaced.name() + " @Retired(replacedBy = \"newName\");",
                        "if no saga is running, delete the lines that mention " + step.name() + " from "
                                + evolution.file());
    }

    private Stream<Violation> checkObligations() {
        return history.steps().stream()
                .filter(each -> each.undo() == null)
                .flatMap(each -> checkUndo(each).or(() -> checkPoint(each)).stream());
    }

    private Optional<Violation> checkUndo(Step step) {
        return Optional.of(history.recorded(step).undoLines())
                .filter(lines -> !lines.isEmpty())
                .map(lines -> history.violation(Code.STRANDED_SAGA, step, "has lost its undo method", lines)
                        .help(
                                "keep the undo method, even if the step is retired, because a saga that has run the"
                                        + " step may still be undone;",
                                "to drop it for new sagas, add a step without one, and mark " + step.name()
                                        + " @Retired(replacedBy = \"newName\")"));
    }

    private Optional<Violation> checkPoint(Step step) {
        boolean isProtected =
                step.isFinal() || history.before(step).stream().anyMatch(each -> each.isAlwaysRun() && each.isFinal());
        return Optional.of(history.recorded(step).having(StepFacts.POINT_OF_NO_RETURN))
                .filter(lines -> !lines.isEmpty() && !isProtected)
                .map(lines -> history.violation(Code.STRANDED_SAGA, step, "is no longer a point of no return", lines)
                        .help(
                                "declare it with @Step(pointOfNoReturn = true), or give it an undo method;",
                                "if its effect may remain when a saga is undone, " + history.deleting(lines)));
    }
}
