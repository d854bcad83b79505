package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Malformed;
import dev.casty.processor.model.SupervisionModel.Supervised;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that the durations in {@code @Supervised} are well formed. */
public final class SupervisionDurationRule implements Rule<ActorModel> {
    /** Matches a number and a unit in any common spelling, in order to suggest a correction. */
    private static final Pattern LENIENT = Pattern.compile("(\\d+)[ _]*(\\p{Alpha}*)");

    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.supervision() instanceof Supervised supervised
                ? Stream.of(
                                malformed(supervised.within(), "within"),
                                malformed(supervised.initial(), "initial"),
                                malformed(supervised.max(), "max"))
                        .flatMap(Optional::stream)
                : Stream.empty();
    }

    /** Returns the error for a malformed duration in the annotation element with this name. */
    public static Optional<Violation> malformed(Value<DurationText> value, String name) {
        return value.value() instanceof Malformed(var text)
                ? Optional.of(Violation.of(
                                Code.BAD_DURATION, value.origin(), name + " = \"" + text + "\" is not a valid duration")
                        .because("a duration is a number and a unit (ms, s, m, h or d), such as \"500ms\" or \"1m30s\"")
                        .help(suggestion(text)
                                .map(near -> "did you mean \"" + near + "\"?")
                                .orElse("use a value such as " + name + " = \"60s\"")))
                : Optional.empty();
    }

    private static Optional<String> suggestion(String text) {
        var matcher = LENIENT.matcher(text.strip().toLowerCase(Locale.ROOT));
        return matcher.matches() ? unit(matcher.group(2)).map(unit -> matcher.group(1) + unit) : Optional.empty();
    }

    private static Optional<String> unit(String written) {
        return switch (written) {
            case "ms", "msec", "msecs", "milli", "millis", "millisecond", "milliseconds" -> Optional.of("ms");
            case "", "s", "sec", "secs", "second", "seconds" -> Optional.of("s");
            case "m", "min", "mins", "minute", "minutes" -> Optional.of("m");
            case "h", "hr", "hrs", "hour", "hours" -> Optional.of("h");
            default -> Optional.empty();
        };
    }
}
