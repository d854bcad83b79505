package dev.casty.processor.generate;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * Generates the reminder methods of a durable actor's context. For an unserializable message they declare a checked
 * exception, so that a call doesn't compile. So do those for a sealed type with such a message, which throw it only for
 * that message.
 */
record RemindersWriter(ActorModel actor) {
    private static final ParameterSpec NAME =
            ParameterSpec.builder(String.class, "name").build();
    private static final ParameterSpec DELAY =
            ParameterSpec.builder(RuntimeTypes.DURATION, "delay").build();
    private static final ParameterSpec TIME =
            ParameterSpec.builder(RuntimeTypes.INSTANT, "time").build();
    private static final ParameterSpec FIRST =
            ParameterSpec.builder(RuntimeTypes.INSTANT, "first").build();
    private static final ParameterSpec INTERVAL =
            ParameterSpec.builder(RuntimeTypes.DURATION, "interval").build();

    private static final String CHECK = "requireSerializable";

    /** Completes a reminder method, given the call that sets the reminder. */
    private interface Body {
        MethodSpec.Builder addTo(MethodSpec.Builder method, CodeBlock call);
    }

    /** Takes the class of a message, or a sealed supertype of messages. */
    void add(TypeName type, List<Modifier> modifiers, TypeSpec.Builder context) {
        var members = membersOf(type);
        var problem = problemOf(type);
        var rejected = members.stream()
                .filter(each -> problemOf(each.type()).isPresent())
                .toList();
        Body body;
        if (problem.isEmpty()) {
            body = MethodSpec.Builder::addStatement;
        } else if (members.isEmpty()) {
            body = (method, call) ->
                    method.addException(RuntimeTypes.MESSAGE_HAS_NO_CODEC).addStatement(rejection(problem.get()));
        } else if (rejected.isEmpty()) {
            // A catch clause for a checked exception compiles only if something declares that exception.
            var declared =
                    actor.catchesMissingCodec() ? List.of(RuntimeTypes.MESSAGE_HAS_NO_CODEC) : List.<TypeName>of();
            body = (method, call) -> method.addExceptions(declared).addStatement(call);
        } else {
            context.addMethod(check(type, rejected));
            body = (method, call) -> method.addException(RuntimeTypes.MESSAGE_HAS_NO_CODEC)
                    .addStatement("$L(message)", CHECK)
                    .addStatement(call);
        }
        Stream.of(
                        method("remind", "remindOnce", List.of(NAME, DELAY), type, body),
                        method("remind", "remindOnce", List.of(NAME, TIME), type, body),
                        method("remindEvery", "remindAgain", List.of(NAME, INTERVAL), type, body),
                        method("remindEvery", "remindAgain", List.of(NAME, FIRST, INTERVAL), type, body))
                .forEach(each -> context.addMethod(each.addModifiers(modifiers).build()));
    }

    /** Returns the messages of a sealed supertype, whose own codecs are the ones that store a reminder. */
    private List<Message> membersOf(TypeName type) {
        return actor.protocol().supertypes().stream()
                .filter(each -> each.type().equals(type))
                .flatMap(supertype -> actor.protocol().messages().stream()
                        .filter(each -> supertype.messages().contains(each.name())))
                .toList();
    }

    private Optional<String> problemOf(TypeName type) {
        var label = actor.serializability().formatter().label(type);
        return actor.serializability().problems(label, type).stream()
                .findFirst()
                .map(each -> label + " is not serializable, so it can't be a reminder's message: " + each.reason()
                        + " (" + each.path() + ")");
    }

    // public void remind(String name, Duration delay, CartMessage.Expire message) {
    //     remindOnce(name, delay, message);
    // }
    //
    // public void remind(String name, Duration delay, CartMessage.Print message) throws MessageHasNoCodecException {
    //     throw new MessageHasNoCodecException("CartMessage.Print is not serializable, ...");
    // }
    //
    // public void remind(String name, Duration delay, CartMessage message) throws MessageHasNoCodecException {
    //     requireSerializable(message);
    //     remindOnce(name, delay, message);
    // }
    private static MethodSpec.Builder method(
            String name, String called, List<ParameterSpec> parameters, TypeName message, Body body) {
        var method = MethodSpec.methodBuilder(name).addParameters(parameters).addParameter(message, "message");
        var arguments = parameters.stream().map(ParameterSpec::name).collect(Collectors.joining(", "));
        return body.addTo(method, CodeBlock.of("$L($L, message)", called, arguments));
    }

    // private static void requireSerializable(CartMessage message) throws MessageHasNoCodecException {
    //     if (message instanceof CartMessage.Print) {
    //         throw new MessageHasNoCodecException("CartMessage.Print is not serializable, ...");
    //     }
    // }
    private MethodSpec check(TypeName supertype, List<Message> rejected) {
        var method = MethodSpec.methodBuilder(CHECK)
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .addParameter(supertype, "message")
                .addException(RuntimeTypes.MESSAGE_HAS_NO_CODEC);
        for (var each : rejected) {
            method.beginControlFlow("if (message instanceof $T)", each.name())
                    .addStatement(rejection(problemOf(each.type()).orElseThrow()))
                    .endControlFlow();
        }
        return method.build();
    }

    private static CodeBlock rejection(String problem) {
        return CodeBlock.of("throw new $T($S)", RuntimeTypes.MESSAGE_HAS_NO_CODEC, problem);
    }
}
