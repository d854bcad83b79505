package dev.casty.processor.generate;

import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Encodability;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * Generates the reminder methods of a durable actor's context. For an unserializable message they declare a checked
 * exception, so that a call doesn't compile.
 */
final class RemindersWriter {
    private static final ParameterSpec NAME =
            ParameterSpec.builder(String.class, "name").build();
    private static final ParameterSpec DELAY =
            ParameterSpec.builder(Library.DURATION, "delay").build();
    private static final ParameterSpec TIME =
            ParameterSpec.builder(Library.INSTANT, "time").build();
    private static final ParameterSpec FIRST =
            ParameterSpec.builder(Library.INSTANT, "first").build();
    private static final ParameterSpec INTERVAL =
            ParameterSpec.builder(Library.DURATION, "interval").build();

    private final Encodability encodability;

    RemindersWriter(ActorModel actor) {
        encodability = actor.serializability();
    }

    void add(TypeName message, Modifier[] modifiers, TypeSpec.Builder context) {
        boolean isKept = encodability.isSerializable(message);
        Stream.of(
                        method("remind", "remindOnce", List.of(NAME, DELAY), message, isKept),
                        method("remind", "remindOnce", List.of(NAME, TIME), message, isKept),
                        method("remindEvery", "remindAgain", List.of(NAME, INTERVAL), message, isKept),
                        method("remindEvery", "remindAgain", List.of(NAME, FIRST, INTERVAL), message, isKept))
                .forEach(each -> context.addMethod(each.addModifiers(modifiers).build()));
    }

    // public void remind(String name, Duration delay, CartMessage.Expire message) {
    //     remindOnce(name, delay, message);
    // }
    //
    // public void remind(String name, Duration delay, CartMessage.Print message) throws MessageHasNoCodecException {
    //     throw noCodecOf(message);
    // }
    private static MethodSpec.Builder method(
            String name, String called, List<ParameterSpec> parameters, TypeName message, boolean isKept) {
        var method = MethodSpec.methodBuilder(name).addParameters(parameters).addParameter(message, "message");
        if (!isKept) {
            return method.addException(Library.MESSAGE_HAS_NO_CODEC).addStatement("throw noCodecOf(message)");
        }
        var arguments = parameters.stream().map(ParameterSpec::name).collect(Collectors.joining(", "));
        return method.addStatement("$L($L, message)", called, arguments);
    }
}
