package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.SourceFile.getter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.CallModel.ResultHandler;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.declaration.Visibility;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Generates a context's {@code call} methods, and the dispatch of their results. Adds nothing to other actors. */
final class CallWriter {
    private static final ClassName RESULT = ClassName.get("dev.casty", "Result");
    private static final TypeName ANY_CLASS = ParameterizedTypeName.get(ClassName.get(Class.class), RuntimeTypes.any());

    private CallWriter() {}

    // public void call(HotelRef receiver, Hotel.Book message, Duration timeout) {
    //     callActor(receiver, message, timeout);
    // }
    //
    // public void call(HotelRef receiver, Hotel.Book message) {
    //     callActor(receiver, message);
    // }
    static void addCalls(ActorModel actor, TypeSpec.Builder context) {
        var signatures = new HashSet<List<ClassName>>();
        for (var each : actor.calls().results()) {
            var receiver = each.receiver();
            var message = each.message()
                    .filter(known -> known.visibility() != Visibility.PRIVATE)
                    .orElse(null);
            if (receiver == null || message == null || !signatures.add(List.of(receiver.ref(), message.name()))) {
                continue; // reported as an error
            }
            var visibility =
                    message.visibility().narrower(receiver.declaration().effectiveVisibility());
            var call = MethodSpec.methodBuilder("call")
                    .addJavadoc(
                            "Delivers a message, and passes its result to {@code $L}",
                            each.method().name())
                    .addModifiers(MethodModifiers.method(actor.declaration(), visibility))
                    .addParameter(receiver.ref(), "receiver")
                    .addParameter(message.type(), "message")
                    .build();
            context.addMethod(call.toBuilder()
                    .addJavadoc("; unknown after the timeout.\n")
                    .addParameter(RuntimeTypes.DURATION, "timeout")
                    .addStatement("callActor(receiver, message, timeout)")
                    .build());
            context.addMethod(call.toBuilder()
                    .addJavadoc(", however long that takes.\n")
                    .addStatement("callActor(receiver, message)")
                    .build());
        }
    }

    static void emit(ActorModel actor, TypeSpec.Builder dispatch) {
        if (actor.durability() instanceof Durability.Durable) { // an actor with errors counts as transient
            addRetention(actor, dispatch);
            addResults(actor, dispatch);
        }
    }

    // @Override
    // public Duration requestRetention() {
    //     return Duration.ofHours(72);
    // }
    //
    // @Override
    // public int retainedRequests() {
    //     return 500;
    // }
    //
    // @Override
    // public boolean hasRequestCount() {
    //     return true;
    // }
    private static void addRetention(ActorModel actor, TypeSpec.Builder dispatch) {
        var retention = actor.calls().retention();
        if (retention != null) {
            dispatch.addMethod(getter(
                    "requestRetention", RuntimeTypes.DURATION, "$L", SupervisionWriter.duration(retention.time())));
        }
        if (retention != null && retention.count() != null) {
            dispatch.addMethod(getter("retainedRequests", TypeName.INT, "$L", retention.count()));
            dispatch.addMethod(getter("hasRequestCount", TypeName.BOOLEAN, "true"));
        }
    }

    // @Override
    // public boolean handleResult(
    //         Trip actor, Class<?> receiver, Class<?> type, Object body, Result<?> result, GeneratedContext<?> context)
    // {
    //     if (receiver == Hotel.class && type == Hotel.Book.class) {
    //         actor.booked((Hotel.Book) body, (Result<Booking>) result, (TripContext) context);
    //         return true;
    //     }
    //     return false;
    // }
    private static void addResults(ActorModel actor, TypeSpec.Builder dispatch) {
        if (actor.calls().results().isEmpty()) {
            return;
        }
        var method = SourceFile.overriding("handleResult", TypeName.BOOLEAN)
                .addAnnotation(SourceFile.suppress(Set.of("unchecked")))
                .addParameter(actor.name(), "actor")
                .addParameter(ANY_CLASS, "receiver")
                .addParameter(ANY_CLASS, "type")
                .addParameter(Object.class, "body")
                .addParameter(ParameterizedTypeName.get(RESULT, RuntimeTypes.any()), "result")
                .addParameter(RuntimeTypes.ANY_CONTEXT, "context")
                .addException(RuntimeTypes.THROWABLE);
        actor.calls().results().forEach(each -> addResult(actor, each, method));
        dispatch.addMethod(method.addStatement("return false").build());
    }

    private static void addResult(ActorModel actor, ResultHandler handler, MethodSpec.Builder method) {
        method.beginControlFlow(
                        "if (receiver == $T.class && type == $T.class)",
                        handler.receiverClass(),
                        handler.message().orElseThrow().name())
                .addStatement("actor.$L($L)", handler.method().name(), new CallArguments(actor).of(handler.method()))
                .addStatement("return true")
                .endControlFlow();
    }
}
