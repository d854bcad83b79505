package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.hosting.ScheduleModel;
import dev.casty.processor.model.operation.Operation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes an {@code @On} method of an actor or behavior.
 *
 * @param omitted the message parameter that it doesn't declare, because it is an operation or its annotation names the
 *     message; null otherwise
 * @param operation the operation as this method declares it; null if it handles a message class
 * @param acceptedMessages the actor's messages that are assignable to its parameter, even if a more specific handler exists; empty
 *     if the method doesn't have exactly one message parameter
 * @param retry its {@code @Retry} annotation, declared or inherited; null if it has none
 */
public record Handler(
        Method method,
        @Nullable Parameter omitted,
        @Nullable Operation operation,
        Reply reply,
        List<ClassName> acceptedMessages,
        @Nullable RetryModel retry,
        @Nullable LimitModel limit,
        @Nullable ScheduleModel schedule) {
    public boolean isOperation() {
        return operation != null;
    }

    /** Returns the message parameters, starting with the omitted one. A valid handler has exactly one. */
    public List<Parameter> messages() {
        return Stream.concat(Stream.ofNullable(omitted), method.parameters(Parameter.Role.MESSAGE).stream())
                .toList();
    }

    /** Returns whether the handler has exactly one message parameter, whose type can be a message. */
    public boolean hasValidMessage() {
        return messages().size() == 1 && messages().get(0).kind().isMessage();
    }

    /** Returns the type of the message parameter, which must exist. */
    public TypeName messageType() {
        return messages().get(0).type();
    }

    /** Returns the method name with the type of the message or those of the arguments, such as {@code closed(CartMessage)}. */
    public String label() {
        var parameters = isOperation() ? method.parameters(Parameter.Role.ARGUMENT) : messages();
        return method.name()
                + parameters.stream()
                        .map(each -> TypeNames.of(each.type()))
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    /** Returns whether generated code can call the handler. */
    public boolean callable() {
        return method.callable()
                && hasValidMessage()
                && method.parameters().stream().allMatch(Handler::isSupported);
    }

    private static boolean isSupported(Parameter parameter) {
        return switch (parameter.role()) {
            case MESSAGE, ARGUMENT, CONTEXT, REPLY_TO -> true;
            default -> false;
        };
    }
}
