package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.EventModel.Emits;
import dev.casty.processor.model.EventModel.Follower;
import dev.casty.processor.model.EventModel.KeySource;
import dev.casty.processor.model.EventModel.Route;
import dev.casty.processor.model.FollowedType;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import javax.lang.model.element.Modifier;

/** Generates the methods {@code emit} and {@code position} of an emitter's context, and {@code events} of its ref. */
final class EventWriter {
    private static final ClassName POSITION = ClassName.get("dev.casty.stream", "EventPosition");

    private record Delivery(Follower follower, Route route) {}

    private EventWriter() {}

    // public Flow.Publisher<Emitted<Cart.Event>> events(EventPosition after) {
    //     return eventsAfter(after);
    // }
    static void addToRef(ActorModel actor, TypeSpec.Builder ref) {
        if (actor.emits() instanceof Emits emits) {
            var event = emits.type().value().box();
            var element = ParameterizedTypeName.get(FollowedType.EMITTED, event);
            ref.addMethod(MethodSpec.methodBuilder("events")
                    .addJavadoc(
                            "Returns a publisher of the committed events after a position. Each subscriber gets them\n")
                    .addJavadoc("in order and without gaps or duplicates, also through a failover, or else an\n")
                    .addJavadoc("{@code EventPositionException}. The stream completes when the state is deleted.\n")
                    .addModifiers(modifiers(actor, emits))
                    .returns(ParameterizedTypeName.get(ClassName.get(Flow.Publisher.class), element))
                    .addParameter(POSITION, "after")
                    .addStatement("return eventsAfter(after)")
                    .build());
            if (emits.isLogged()) {
                ref.addMethod(MethodSpec.methodBuilder("history")
                        .addJavadoc("Returns this actor's events in the event log. Does not block.\n")
                        .addModifiers(modifiers(actor, emits))
                        .returns(ParameterizedTypeName.get(POSITION.peerClass("History"), event))
                        .addStatement("return loggedEvents()")
                        .build());
            }
        }
    }

    // public EventPosition position() {
    //     return eventPosition();
    // }
    static void addToContext(ActorModel actor, TypeSpec.Builder context) {
        if (actor.emits() instanceof Emits emits) {
            context.addMethod(emit(actor, emits));
            context.addMethod(MethodSpec.methodBuilder("position")
                    .addJavadoc("Returns the position of the newest event, including those of the running handler.\n")
                    .addModifiers(Modifier.PUBLIC)
                    .returns(POSITION)
                    .addStatement("return eventPosition()")
                    .build());
        }
    }

    private static List<Modifier> modifiers(ActorModel actor, Emits emits) {
        return MethodModifiers.method(actor.declaration(), emits.visibility());
    }

    // public void emit(Cart.Event event) {
    //     if (event instanceof Cart.Added matched) {
    //         ...
    //         return;
    //     }
    //     emitEvent(event);
    // }
    private static MethodSpec emit(ActorModel actor, Emits emits) {
        var method = MethodSpec.methodBuilder("emit")
                .addJavadoc("Adds an event to the running handler's change, and delivers it to the followers.\n")
                .addJavadoc("\n"
                        + "@throws IllegalArgumentException if the event exceeds 64 KiB, or a follower's key is"
                        + " invalid\n")
                .addJavadoc("@throws NullPointerException if a component that supplies a follower's key is null\n")
                .addModifiers(modifiers(actor, emits))
                .addParameter(emits.type().value(), "event");
        for (var event : emits.events()) {
            var deliveries = emits.followers().stream()
                    .flatMap(follower -> follower.routes().stream()
                            .filter(route -> route.event().equals(event.name()))
                            .map(route -> new Delivery(follower, route)))
                    .toList();
            if (!deliveries.isEmpty()) {
                method.beginControlFlow("if (event instanceof $T matched)", event.name());
                addEmitterKey(actor, deliveries, method);
                addDeliveries(deliveries, method);
                method.addStatement("return").endControlFlow();
            }
        }
        return method.addStatement("emitEvent(event)").build();
    }

    // var key = emitterKey();
    // var part0 = key.text();
    private static void addEmitterKey(ActorModel actor, List<Delivery> deliveries, MethodSpec.Builder method) {
        int last = deliveries.stream()
                .flatMap(each -> each.route().key().stream())
                .mapToInt(each -> each instanceof KeySource.EmitterKey(int index) ? index : -1)
                .max()
                .orElse(-1);
        if (last >= 0) {
            method.addStatement("var key = emitterKey()");
        }
        for (int index = 0; index <= last; index++) {
            method.addCode(
                    "var part$L = $L;\n",
                    index,
                    KeyWriter.read(List.of(actor.keyParts().get(index))));
        }
    }

    // var follower0 = PopularityRef.of(this, Objects.requireNonNull(matched.article(), "..."));
    // var follower1 = AuditRef.of(this, part0);
    // emitEvent(event);
    // deliverTo(follower0).send(matched);
    // deliverTo(follower1).send(new Emitted<Cart.Event>(self().path(), eventPosition(), matched));
    /** The refs come first, so that an invalid key leaves no event behind even if the handler catches the exception. */
    private static void addDeliveries(List<Delivery> deliveries, MethodSpec.Builder method) {
        for (int index = 0; index < deliveries.size(); index++) {
            var each = deliveries.get(index);
            var key = each.route().key().stream()
                    .map(source -> argument(each, source))
                    .collect(CodeBlock.joining(""));
            method.addStatement(
                    "var follower$L = $T.of(this$L)", index, each.follower().ref(), key);
        }
        method.addStatement("emitEvent(event)");
        for (int index = 0; index < deliveries.size(); index++) {
            var route = deliveries.get(index).route();
            var message = route.message().equals(route.event())
                    ? CodeBlock.of("matched")
                    : CodeBlock.of("new $T(self().path(), eventPosition(), matched)", route.message());
            method.addStatement("deliverTo(follower$L).send($L)", index, message);
        }
    }

    private static CodeBlock argument(Delivery delivery, KeySource source) {
        return switch (source) {
            case KeySource.Component component -> CodeBlock.of(", $L", read(delivery, component));
            case KeySource.EmitterKey(int index) -> CodeBlock.of(", part$L", index);
            case KeySource.Missing missing ->
                throw new IllegalStateException("validation should have rejected " + missing);
        };
    }

    private static CodeBlock read(Delivery delivery, KeySource.Component component) {
        var value = CodeBlock.of("matched.$L", component.accessor());
        if (component.type().isPrimitive()) {
            return value;
        }
        var problem = delivery.route().event().simpleName() + "." + component.name()
                + " must not be null, because it supplies the key of the follower "
                + TypeNames.of(delivery.follower().name());
        return CodeBlock.of("$T.requireNonNull($L, $S)", Objects.class, value, problem);
    }
}
