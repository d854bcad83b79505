package dev.casty.processor.evolution;

import dev.casty.processor.model.SagaModel.Step;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.StepFacts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that each running saga does the work of a retired step exactly once, through that step or its replacement. */
record SagaReplacementRule(SagaHistory history) {
    Stream<Violation> check() {
        return history.steps().stream()
                .flatMap(each -> undeclared(each).or(() -> unlinked(each)).or(() -> merged(each)).stream());
    }

    /** The step may have been retired in any earlier release, because a saga can outlive several. */
    private Optional<Violation> undeclared(Step step) {
        if (!step.isRetired()
                || !step.replacedBy().isEmpty()
                || !history.recorded(step).exists()) {
            return Optional.empty();
        }
        return history.steps().stream()
                .filter(each -> history.isAdded(each) && !history.isReplacement(each))
                .findFirst()
                .map(added -> history.inconsistent(step, "is retired and " + added.name() + " is new", List.of())
                        .because("if one replaces the other, a saga between the two would run both or neither")
                        .help(
                                "if " + added.name() + " takes over its work, use @Retired(replacedBy = \""
                                        + added.name() + "\");",
                                "if no step does, use @Retired(replacedBy = Retired.NOTHING)"));
    }

    /** The two steps may swap their roles, which is how a change is staged or reverted. */
    private Optional<Violation> unlinked(Step step) {
        return history.recorded(step).having(StepFacts.REPLACED_BY).stream()
                .flatMap(line -> history.step(replacement(line)).stream()
                        .filter(other -> !leadsTo(step, other) && !leadsTo(other, step))
                        .map(other -> history.inconsistent(
                                        step, "is no longer replaced by " + other.name(), List.of(line))
                                .help(
                                        "keep @Retired(replacedBy = \"" + other.name() + "\");",
                                        "to return to " + step.name() + ", mark " + other.name()
                                                + " @Retired(replacedBy = \"" + step.name() + "\") instead")))
                .findFirst();
    }

    private boolean leadsTo(Step from, Step to) {
        return from.replacement()
                .flatMap(history::step)
                .filter(next -> next.equals(to) || leadsTo(next, to))
                .isPresent();
    }

    private Optional<Violation> merged(Step step) {
        return step.replacement()
                .flatMap(history::step)
                .filter(other -> history.isNewlyRetired(step) && history.wasActive(other))
                .filter(other -> history.recorded(other).having(StepFacts.REPLACED_BY).stream()
                        .noneMatch(line -> replacement(line).equals(step.name())))
                .map(other -> history.inconsistent(
                                step,
                                "is replaced by the existing step " + other.name(),
                                history.recorded(other).conditions())
                        .because("a saga that has run one of them would skip the other")
                        .help("keep the two steps separate, or replace " + step.name() + " by a new step"));
    }

    private static String replacement(Fact line) {
        return StepFacts.trait(line).substring(StepFacts.REPLACED_BY.length());
    }
}
