package dev.casty.processor.validate.hosting;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.hosting.ScheduleModel;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import dev.casty.schedule.Cron;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the values of each {@code @Schedule}, and that the system can find its actor and create its message. */
public final class ScheduleRule implements Rule<ActorModel> {
    private static final TypeName INSTANT = ClassName.get(Instant.class);

    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.allHandlers()
                .flatMap(handler -> Stream.ofNullable(handler.schedule())
                        .flatMap(each ->
                                Stream.concat(checkTimes(each).stream(), checkUse(each, handler, actor).stream())));
    }

    private static Optional<Violation> checkTimes(ScheduleModel schedule) {
        ZoneId zone;
        try {
            zone = ZoneId.of(schedule.zone());
        } catch (DateTimeException _) {
            return Optional.of(Violation.of(
                            Code.INVALID_CRON, schedule.origin(), "there is no time zone \"" + schedule.zone() + "\"")
                    .help("use the id of a region, such as \"Europe/Berlin\", or \"UTC\""));
        }
        try {
            var _ = Cron.parse(schedule.cron(), zone);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            var summaryAndReason = String.valueOf(e.getMessage()).split("(?<=\" is invalid): ", 2);
            return Optional.of(Violation.of(Code.INVALID_CRON, schedule.origin(), summaryAndReason[0])
                    .because(summaryAndReason[summaryAndReason.length - 1])
                    .help("correct it; for example, \"30 2 * * MON-FRI\" is 02:30 on working days"));
        }
    }

    private static Optional<Violation> checkUse(ScheduleModel schedule, Handler handler, ActorModel actor) {
        if (!ConfiguredNames.isValid(schedule.name())) {
            return invalid(schedule, "its name is \"" + schedule.name() + "\"", ConfiguredNames.ADVICE);
        } else if (!(actor.key() instanceof KeyModel.Keyed) || !actor.keyParts().isEmpty()) {
            return invalid(
                    schedule,
                    actor.label() + " must be @Keyed without key parts, so that there is one such actor",
                    "annotate " + actor.label() + " with @Keyed, and give its constructor only @Provided parameters."
                            + " For a time per key, set a reminder at Cron.next");
        } else if (!actor.base().handlers().contains(handler)) {
            return invalid(schedule, "it is in a behavior", "move the annotation to the handler in " + actor.label());
        }
        return handler.hasValidMessage() ? checkMessage(schedule, handler, actor) : Optional.empty();
    }

    private static Optional<Violation> checkMessage(ScheduleModel schedule, Handler handler, ActorModel actor) {
        var message = actor.messageOf(handler).filter(each -> takesOnlyTime(each, actor));
        if (message.isEmpty()) {
            return invalid(
                    schedule,
                    "the schedule can't create the message of " + handler.label(),
                    handler.isOperation()
                            ? "let the operation take no argument, or one Instant for the scheduled time"
                            : "use a record with no component, or with one Instant for the scheduled time");
        }
        var reply = message.get().reply();
        return reply.equals(TypeName.VOID) || actor.serializability().isSerializable(reply)
                ? Optional.empty()
                : invalid(
                        schedule, "the reply of " + handler.label() + " is not serializable", "make the handler void");
    }

    private static boolean takesOnlyTime(Message message, ActorModel actor) {
        return actor.types().shape(message.type()) instanceof TypeShape.Product(var components)
                && components.size() <= 1
                && components.stream().allMatch(each -> each.type().equals(INSTANT));
    }

    private static Optional<Violation> invalid(ScheduleModel schedule, String reason, String help) {
        return Optional.of(Violation.of(Code.INVALID_SCHEDULE, schedule.origin(), "invalid @Schedule: " + reason)
                .help(help));
    }
}
