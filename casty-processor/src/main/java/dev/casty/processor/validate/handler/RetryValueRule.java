package dev.casty.processor.validate.handler;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.RetryModel;
import dev.casty.processor.model.RetryModel.AbortOn;
import dev.casty.processor.model.RetryModel.MaxAttempts;
import dev.casty.processor.model.RetryModel.Multiplier;
import dev.casty.processor.model.RetryModel.Setting;
import dev.casty.processor.model.RetryModel.Time;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.actor.SupervisionDurationRule;
import dev.casty.processor.validate.rule.Rule;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the values of each {@code @Retry} annotation. */
public final class RetryValueRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.allHandlers()
                .flatMap(handler -> Stream.ofNullable(handler.retry()))
                .flatMap(retry -> retry.settings().stream().flatMap(each -> check(each, retry).stream()))
                // Several behaviors may inherit the same handler.
                .distinct();
    }

    private static Optional<Violation> check(Value<Setting> setting, RetryModel retry) {
        if (!setting.value().isValid()) {
            return Optional.of(invalid(setting.value(), setting.origin()));
        }
        return setting.value() instanceof Time max && max.element().equals(RetryModel.MAX_BACKOFF)
                ? retry.time(RetryModel.INITIAL_BACKOFF)
                        .filter(initial -> initial.duration().compareTo(max.duration()) > 0)
                        .map(initial -> belowInitial(max, initial, setting.origin()))
                : Optional.empty();
    }

    private static Violation invalid(Setting setting, Origin origin) {
        return switch (setting) {
            case MaxAttempts(var count) ->
                outOfRange(origin, "maxAttempts must be at least 1, but is " + count)
                        .help("use 1 to disable retries, or Retry.UNLIMITED to retry until the handler succeeds");
            case Multiplier(var factor) ->
                outOfRange(origin, "multiplier must be finite and at least 1, but is " + factor)
                        .help("use 2 to double the delay after each attempt, or 1 for a constant delay");
            case Time time ->
                SupervisionDurationRule.malformed(new Value<>(time.span(), origin), time.element())
                        .orElseGet(() -> notPositive(time, origin));
            case AbortOn abort -> inaccessible(abort, origin);
        };
    }

    private static Violation notPositive(Time time, Origin origin) {
        return outOfRange(origin, time.element() + " must be positive, but is " + quoted(time))
                .help("use a duration such as \"30s\", or omit " + time.element() + " to keep the default");
    }

    private static Violation belowInitial(Time max, Time initial, Origin origin) {
        return outOfRange(
                        origin,
                        "maxBackoff must be at least initialBackoff (" + quoted(initial) + "), but is " + quoted(max))
                .help("raise maxBackoff or lower initialBackoff");
    }

    private static Violation inaccessible(AbortOn abort, Origin origin) {
        var name = TypeNames.of(abort.type());
        return Violation.of(Code.PRIVATE_TYPE, origin, name + " in abortOn is not accessible to generated code")
                .because("the retry policy is generated in a separate class in the actor's package")
                .help("make " + name + " and its enclosing classes accessible from that package");
    }

    private static Violation outOfRange(Origin origin, String fact) {
        return Violation.of(Code.RETRY_OUT_OF_RANGE, origin, fact);
    }

    private static String quoted(Time time) {
        return "\"" + time.span().text() + "\"";
    }
}
