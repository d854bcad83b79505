package dev.casty.processor.generate;

import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.ActorModel;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * Generates the reminder methods of a durable actor's context. For an unserializable message they declare a checked
 * exception, so that a call doesn't compile.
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

    void add(TypeName message, List<Modifier> modifiers, TypeSpec.Builder context) {
        var label = actor.serializability().formatter().label(message);
        var problem = actor.serializability().problems(label, message).stream()
                .findFirst()
                .map(each -> label + " is not serializable, so it can't be a reminder's message: " + each.reason()
                        + " (" + each.path() + ")")
                .orElse("");
        Stream.of(
                        method("remind", "remindOnce", List.of(NAME, DELAY), message, problem),
                        method("remind", "remindOnce", List.of(NAME, TIME), message, problem),
                        method("remindEvery", "remindAgain", List.of(NAME, INTERVAL), message, problem),
                        method("remindEvery", "remindAgain", List.of(NAME, FIRST, INTERVAL), message, problem))
                .forEach(each -> context.addMethod(each.addModifiers(modifiers).build()));
    }

    // public void remind(String name, Duration delay, CartMessage.Expire message) {
    //     remindOnce(name, delay, message);
    // }
    //
    // public void remind(String name, Duration delay, CartMessage.Print message) throws MessageHasNoCodecException {
    //     throw new MessageHasNoCodecException("CartMessage.Print is not serializable, ...");
    // }
    private static MethodSpec.Builder method(
            String name, String called, List<ParameterSpec> parameters, TypeName message, String problem) {
        var method = MethodSpec.methodBuilder(name).addParameters(parameters).addParameter(message, "message");
        if (!problem.isEmpty()) {
            return method.addException(RuntimeTypes.MESSAGE_HAS_NO_CODEC)
                    .addStatement("throw new $T($S)", RuntimeTypes.MESSAGE_HAS_NO_CODEC, problem);
        }
        var arguments = parameters.stream().map(ParameterSpec::name).collect(Collectors.joining(", "));
        return method.addStatement("$L($L, message)", called, arguments);
    }
}
