package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Parsed;
import dev.casty.processor.model.SupervisionModel.Supervised;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/**
 * Checks that the values in {@code @Supervised} are within the ranges that {@code dev.casty.Supervision} accepts.
 * {@link SupervisionDurationRule} reports malformed durations.
 */
public final class SupervisionRangeRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.supervision() instanceof Supervised supervised ? check(supervised) : Stream.empty();
    }

    private static Stream<Violation> check(Supervised supervised) {
        var violations = Stream.<Violation>builder();
        if (supervised.maxRestarts().value() < 0) {
            violations.add(restarts(supervised.maxRestarts()));
        }
        if (supervised.within().value() instanceof Parsed(var text, var duration) && duration.isZero()) {
            violations.add(outOfRange(supervised.within(), "within must be positive, but is \"" + text + "\"")
                    .help("set the window in which restarts are counted, such as \"60s\""));
        }
        if (supervised.initial().value() instanceof Parsed initial
                && supervised.max().value() instanceof Parsed max
                && max.duration().compareTo(initial.duration()) < 0) {
            violations.add(max(supervised.max(), initial, max));
        }
        double multiplier = supervised.multiplier().value();
        if (!(multiplier >= 1) || Double.isInfinite(multiplier)) {
            violations.add(outOfRange(
                            supervised.multiplier(), "multiplier must be finite and at least 1, but is " + multiplier)
                    .help("use 2.0 to double the delay after each restart, or 1 for a constant delay"));
        }
        double jitter = supervised.jitter().value();
        if (!(jitter >= 0 && jitter <= 1)) {
            violations.add(outOfRange(supervised.jitter(), "jitter must be between 0 and 1, but is " + jitter)
                    .help("set the fraction of each delay that is random, such as 0.2, or 0 for none"));
        }
        return violations.build();
    }

    private static Violation restarts(Value<Integer> value) {
        return outOfRange(value, "maxRestarts must not be negative, but is " + value.value())
                .help(
                        "set the number of restarts that are allowed within the window;",
                        "to never restart, use strategy = SupervisionStrategy.STOP");
    }

    private static Violation max(Value<DurationText> value, Parsed initial, Parsed max) {
        return outOfRange(
                        value,
                        "max must be at least initial (\"" + initial.text() + "\"), but is \"" + max.text() + "\"")
                .help("raise max to at least " + initial.text());
    }

    private static Violation outOfRange(Value<?> value, String fact) {
        return Violation.of(Code.SUPERVISION_OUT_OF_RANGE, value.origin(), fact);
    }
}
