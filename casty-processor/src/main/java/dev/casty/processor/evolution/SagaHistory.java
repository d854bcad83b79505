package dev.casty.processor.evolution;

import dev.casty.processor.model.SagaModel.Step;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.StepFacts;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.Optional;

/** Compares the current steps of a saga with what the schema file records about them. */
record SagaHistory(Evolution evolution) {
    List<Step> steps() {
        return evolution.actor().steps();
    }

    Optional<Step> step(String name) {
        return steps().stream().filter(each -> each.name().equals(name)).findFirst();
    }

    List<Step> before(Step step) {
        return steps().subList(0, steps().indexOf(step));
    }

    List<Fact> lines() {
        return evolution.recordedParts(Verb.RUNS);
    }

    StepFacts recorded(Step step) {
        return new StepFacts(evolution.recorded(), evolution.subject(), step.name());
    }

    /** Returns whether this release is the first that runs a step, which an earlier one may have had as retired. */
    boolean isAdded(Step step) {
        var recorded = recorded(step);
        return !step.isRetired() && (!recorded.exists() || (wasRetired(step) && !wasActive(step)));
    }

    /** Returns whether a step is retired although no release has run it, which prepares a rollback of the next release. */
    boolean isStaged(Step step) {
        return step.isRetired() && (!recorded(step).exists() || (wasRetired(step) && !wasActive(step)));
    }

    boolean isNewlyRetired(Step step) {
        return step.isRetired() && wasActive(step) && !wasRetired(step);
    }

    boolean wasActive(Step step) {
        return !recorded(step).conditions().isEmpty();
    }

    private boolean wasRetired(Step step) {
        return !recorded(step).having(StepFacts.RETIRED).isEmpty();
    }

    boolean isReplacement(Step step) {
        return steps().stream().anyMatch(each -> each.isReplacedBy(step));
    }

    Violation violation(Code code, Step step, String change, List<Fact> lines) {
        return Violation.of(
                        code, step.origin(), "the step " + step.name() + " " + change + ", but sagas may be running")
                .because(lines.stream().map(evolution::quoted).toList());
    }

    Violation inconsistent(Step step, String change, List<Fact> lines) {
        return violation(Code.INCONSISTENT_SAGA, step, change, lines);
    }

    /** Returns the end of a sentence that advises deleting quoted lines. */
    String deleting(List<Fact> lines) {
        return "delete " + (lines.size() == 1 ? "the line" : "these lines") + " from " + evolution.file();
    }
}
