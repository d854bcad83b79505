package dev.casty.processor.validate;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.SupervisionModel.Parsed;
import dev.casty.processor.model.SupervisionModel.Span;
import dev.casty.processor.model.SupervisionModel.Supervised;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.stream.Stream;

/**
 * Checks that the values in {@code @Supervised} are within the ranges that {@code dev.casty.Supervision} accepts.
 * {@link SupervisionDurations} reports malformed durations.
 */
final class SupervisionRanges implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.supervision() instanceof Supervised said ? check(said) : Stream.empty();
    }

    private static Stream<Violation> check(Supervised said) {
        var violations = Stream.<Violation>builder();
        if (said.maxRestarts().value() < 0) {
            violations.add(restarts(said.maxRestarts()));
        }
        if (said.within().value() instanceof Parsed(var text, var duration) && duration.isZero()) {
            violations.add(out(said.within(), "within must be positive, but is \"" + text + "\"")
                    .help("set the window in which restarts are counted, such as \"60s\""));
        }
        if (said.initial().value() instanceof Parsed initial
                && said.max().value() instanceof Parsed max
                && max.duration().compareTo(initial.duration()) < 0) {
            violations.add(max(said.max(), initial, max));
        }
        if (!(said.multiplier().value() >= 1) || said.multiplier().value().isInfinite()) {
            violations.add(out(
                            said.multiplier(),
                            "multiplier must be finite and at least 1, but is "
                                    + said.multiplier().value())
                    .help("use 2.0 to double the delay after each restart, or 1 for a constant delay"));
        }
        if (!(said.jitter().value() >= 0 && said.jitter().value() <= 1)) {
            violations.add(out(
                            said.jitter(),
                            "jitter must be between 0 and 1, but is "
                                    + said.jitter().value())
                    .help("set the fraction of each delay that is random, such as 0.2, or 0 for none"));
        }
        return violations.build();
    }

    private static Violation restarts(Value<Integer> value) {
        return out(value, "maxRestarts must not be negative, but is " + value.value())
                .help(
                        "set the number of restarts that are allowed within the window;",
                        "to never restart, use strategy = SupervisionStrategy.STOP");
    }

    private static Violation max(Value<Span> value, Parsed initial, Parsed max) {
        return out(value, "max must be at least initial (\"" + initial.text() + "\"), but is \"" + max.text() + "\"")
                .help("raise max to at least " + initial.text());
    }

    private static Violation out(Value<?> value, String fact) {
        return Violation.of(Code.SUPERVISION_OUT_OF_RANGE, value.origin(), fact);
    }
}
