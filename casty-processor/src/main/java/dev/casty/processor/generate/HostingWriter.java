package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.type.TypeShape;
import java.util.Optional;

/**
 * Writes an actor's role and schedules, and the {@code subscribe} methods of its context. Adds nothing to other actors.
 */
final class HostingWriter {
    private static final ClassName SCHEDULE_TYPE = ClassName.get("dev.casty.spi", "ScheduleType");
    private static final ClassName POSITION = ClassName.get("dev.casty.stream", "EventPosition");

    private HostingWriter() {}

    // public String role() {
    //     return "gpu";
    // }
    //
    // public List<ScheduleType> schedules() {
    //     return List.of(ScheduleType.of("invoices", "30 2 * * *", "UTC", false, time -> new Billing.Run(time)));
    // }
    static void addToDispatch(ActorModel actor, TypeSpec.Builder dispatch) {
        if (actor.hosting().hasRole()) {
            dispatch.addMethod(SourceFile.stringGetter("role", actor.hosting().role()));
        }
        var schedules = actor.base().handlers().stream()
                .flatMap(each -> schedule(actor, each).stream())
                .toList();
        if (!schedules.isEmpty()) {
            dispatch.addMethod(SourceFile.listGetter("schedules", SCHEDULE_TYPE, CodeBlock.join(schedules, ",$W")));
        }
    }

    /** An actor with errors has no shapes, and therefore gets no schedules. */
    private static Optional<CodeBlock> schedule(ActorModel actor, Handler handler) {
        var schedule = handler.schedule();
        var message = schedule == null ? null : actor.messageOf(handler).orElse(null);
        if (schedule == null
                || message == null
                || !(actor.types().shape(message.type()) instanceof TypeShape.Product(var components))) {
            return Optional.empty();
        }
        return Optional.of(CodeBlock.of(
                "$T.of($S, $S, $S, $L, time -> new $T($L))",
                SCHEDULE_TYPE,
                schedule.name(),
                schedule.cron(),
                schedule.zone(),
                schedule.catchUp(),
                message.name(),
                components.isEmpty() ? "" : "time"));
    }

    // public Cancellable subscribe(PricesRef emitter, EventPosition after) {
    //     return subscribeTo(emitter, after, Prices.Opened.class);
    // }
    static void addToContext(ActorModel actor, TypeSpec.Builder context) {
        for (var each : actor.hosting().subscriptions()) {
            if (each.problem().isEmpty()) {
                var ignored = each.ignored().stream()
                        .map(event -> CodeBlock.of(", $T.class", event))
                        .collect(CodeBlock.joining(""));
                context.addMethod(MethodSpec.methodBuilder("subscribe")
                        .addJavadoc("Passes the emitter's committed events after a position to this actor's handlers,"
                                + " once\n")
                        .addJavadoc(
                                "and in order. Like a timer, the subscription ends when the actor restarts, stops or\n")
                        .addJavadoc("moves. Does not block.\n")
                        .addModifiers(MethodModifiers.method(actor.declaration(), each.visibility()))
                        .returns(RuntimeTypes.CANCELLABLE)
                        .addParameter(each.ref(), "emitter")
                        .addParameter(POSITION, "after")
                        .addStatement("return subscribeTo(emitter, after$L)", ignored)
                        .build());
            }
        }
    }
}
