package dev.casty.processor.validate;

import dev.casty.processor.model.SagaModel.Step;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the {@code replacedBy} elements of a saga form separate chains of existing steps. */
record SagaReplacementCheck(List<Step> steps) {
    Stream<Violation> check() {
        return steps.stream().filter(each -> each.replacement().isPresent()).flatMap(each -> check(each).stream());
    }

    private Optional<Violation> check(Step step) {
        var replacement = next(step);
        if (replacement.isEmpty()) {
            return invalid(step, "which is not a step", "name a step of this saga, or use Retired.NOTHING");
        }
        if (Stream.iterate(replacement, Optional::isPresent, each -> each.flatMap(this::next))
                .limit(steps.size())
                .anyMatch(Optional.of(step)::equals)) {
            return invalid(step, "which leads back to " + step.name(), "let the chain end at another step");
        }
        return steps.subList(0, steps.indexOf(step)).stream()
                .filter(each -> each.replacedBy().equals(step.replacedBy()))
                .findFirst()
                .flatMap(rival -> invalid(
                        step,
                        "which already replaces " + rival.name(),
                        "give each step its own replacement, because a saga may have run only one of them"));
    }

    private Optional<Step> next(Step step) {
        return steps.stream().filter(step::isReplacedBy).findFirst();
    }

    private static Optional<Violation> invalid(Step step, String reason, String help) {
        return Optional.of(Violation.of(
                        Code.INVALID_STEP,
                        step.origin(),
                        step.name() + " cannot be replaced by " + step.replacedBy() + ", " + reason)
                .help(help));
    }
}
