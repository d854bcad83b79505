package dev.casty.processor.evolution;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.SagaModel.Step;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.StepFacts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds two steps that change together, such as a debit and its credit, of which a saga between them would run only one.
 * The processor can't know whether they belong together, so an edit of the schema file accepts the change.
 */
record SagaPairRule(SagaHistory history) {
    private static final String HALF = "a saga between the two could run one without the other";

    Stream<Violation> check() {
        return history.steps().stream()
                .filter(each -> each.kind() == SagaModel.Kind.STEP)
                .flatMap(each -> (each.isRetired()
                                ? retired(each).or(() -> staged(each))
                                : added(each).or(() -> changed(each)))
                        .stream());
    }

    private Stream<Step> earlier(Step step) {
        return history.before(step).stream().filter(each -> each.kind() == SagaModel.Kind.STEP);
    }

    private Optional<Violation> added(Step step) {
        if (!isNewWork(step) || step.conditionCode().readsProgress()) {
            return Optional.empty();
        }
        return earlier(step)
                .filter(each -> isNewWork(each) && maySagaBeBetween(each, step))
                .findFirst()
                .map(first -> violation(step, "is added together with " + first.name(), List.of())
                        .help(
                                "if it depends on " + first.name() + ", " + following(first) + ";",
                                "otherwise " + adding(step, StepFacts.condition(history.steps(), step))));
    }

    private boolean isNewWork(Step step) {
        return history.isAdded(step) && !history.isReplacement(step);
    }

    private boolean maySagaBeBetween(Step first, Step second) {
        return history.before(second).stream()
                .dropWhile(each -> !each.equals(first))
                .anyMatch(each -> !history.isAdded(each));
    }

    /** Even adjacent steps are affected, because a saga finishes the first one if it has begun it. */
    private Optional<Violation> retired(Step step) {
        if (!history.isNewlyRetired(step) || step.replacement().isPresent()) {
            return Optional.empty();
        }
        return earlier(step)
                .filter(each -> each.isRetired() && each.replacement().isEmpty())
                .filter(each ->
                        history.isNewlyRetired(each) || step.conditionCode().readsProgress())
                .findFirst()
                .map(first -> violation(step, "is retired as well as " + first.name(), List.of())
                        .help(
                                "if it depends on " + first.name() + ", don't retire it yet, but " + following(first)
                                        + ";",
                                "otherwise, or once all sagas that ran " + first.name() + " have ended, "
                                        + adding(step, StepFacts.RETIRED)));
    }

    /** A release that has both steps as retired, to allow a rollback, skips the second in a saga that has run the first. */
    private Optional<Violation> staged(Step step) {
        if (history.recorded(step).exists() || step.replacement().isPresent()) {
            return Optional.empty();
        }
        return earlier(step)
                .filter(each -> history.isStaged(each) && each.replacement().isEmpty())
                .findFirst()
                .map(first -> history.inconsistent(step, "is added as retired, like " + first.name(), List.of())
                        .because("after a rollback to this release, a saga that has run " + first.name()
                                + " would skip " + step.name())
                        .help(
                                "if it depends on " + first.name() + ", retire only " + first.name()
                                        + ": remove @Retired from " + step.name()
                                        + (step.conditionCode().readsProgress() ? "" : ", " + following(first)) + ";",
                                "otherwise " + adding(step, StepFacts.RETIRED)));
    }

    private Optional<Violation> changed(Step step) {
        var lines = history.recorded(step).conditions();
        var now = StepFacts.condition(history.steps(), step);
        if (lines.isEmpty()
                || step.conditionCode().readsProgress()
                || lines.stream().anyMatch(each -> isSame(StepFacts.trait(each), now))) {
            return Optional.empty();
        }
        return earlier(step)
                .filter(each -> each.sharesConditionWith(step) || hasShared(each, lines))
                .findFirst()
                .map(first -> violation(step, "shares a changed condition with " + first.name(), lines)
                        .help(
                                following(first) + ";",
                                "or decide in @Start and store the result in a field, so that running sagas get the"
                                        + " same answer as before, and then " + history.deleting(lines)));
    }

    private boolean hasShared(Step step, List<Fact> lines) {
        return history.recorded(step).having(StepFacts.WHEN).stream()
                .anyMatch(own -> lines.stream().anyMatch(each -> isSame(StepFacts.trait(own), StepFacts.trait(each))));
    }

    /** Compares the checksums if both conditions have one, so that a method can be renamed, and otherwise the names. */
    private static boolean isSame(String before, String now) {
        var part = before.contains("#") && now.contains("#") ? ".*#" : "#.*";
        return before.replaceFirst(part, "").equals(now.replaceFirst(part, ""));
    }

    private Violation violation(Step step, String change, List<Fact> lines) {
        return history.inconsistent(step, change, lines).because(HALF);
    }

    private static String following(Step first) {
        return "give it a when method that returns status().completed().contains(\"" + first.name()
                + "\"), and declare abstract SagaStatus status()";
    }

    private String adding(Step step, String trait) {
        var evolution = history.evolution();
        return "add this line to " + evolution.quoted(StepFacts.line(evolution.subject(), step, trait));
    }
}
