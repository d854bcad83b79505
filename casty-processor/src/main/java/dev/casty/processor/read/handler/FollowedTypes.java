package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.FollowedType;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.handler.HandlerReader.MessageParameter;
import dev.casty.processor.read.type.TypeTableReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.TypeElement;

/**
 * Finds the event types of an actor's {@code Emitted} handlers. Unlike other generic messages, {@code Emitted} may have
 * several type arguments, because the class of its event shows at run time which one applies.
 */
public final class FollowedTypes {
    private FollowedTypes() {}

    /**
     * Returns the event types and adds them to the type table, or returns none if an event could match several
     * handlers.
     *
     * @param parameters the message parameters of all handlers
     */
    public static List<FollowedType> read(
            Compilation compilation, TypeTableReader table, List<MessageParameter> parameters) {
        var events = new LinkedHashMap<TypeElement, MessageParameter>();
        for (var each : parameters) {
            if (each.name().equals(FollowedType.EMITTED)) {
                var event = eventOf(compilation, each);
                if (event.isEmpty()) {
                    return List.of();
                }
                events.putIfAbsent(event.get(), each);
            }
        }
        var types = events.keySet();
        if (types.stream().anyMatch(one -> types.stream().anyMatch(other -> overlap(one, other)))) {
            return List.of();
        }
        events.values().forEach(each -> table.add(each.mirror(), each.element()));
        return types.stream().map(FollowedTypes::followed).toList();
    }

    private static Optional<TypeElement> eventOf(Compilation compilation, MessageParameter parameter) {
        return isOfClass(parameter.type())
                ? compilation
                        .argument(parameter.mirror(), FollowedType.EMITTED)
                        .flatMap(compilation::classOf)
                        .filter(each -> each.getTypeParameters().isEmpty())
                : Optional.empty();
    }

    private static boolean isOfClass(TypeName message) {
        return message instanceof ParameterizedTypeName generic
                && generic.typeArguments().getFirst() instanceof ClassName;
    }

    private static boolean overlap(TypeElement one, TypeElement other) {
        return !one.equals(other)
                && SealedTypes.expand(one).leaves().stream()
                        .anyMatch(each -> TypeHierarchy.of(each).contains(ClassName.get(other)));
    }

    private static FollowedType followed(TypeElement type) {
        return new FollowedType(ClassName.get(type), StableNames.ofClass(type), StableNames.aliases(type));
    }
}
