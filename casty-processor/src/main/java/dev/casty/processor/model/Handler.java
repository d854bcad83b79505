package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes an {@code @On} method of an actor or behavior.
 *
 * @param acceptedMessages the actor's messages that are assignable to its parameter, even if a more specific handler exists; empty
 *     if the method doesn't have exactly one message parameter
 * @param retry its {@code @Retry} annotation, declared or inherited; null if it has none
 */
public record Handler(
        Method method,
        Reply reply,
        List<ClassName> acceptedMessages,
        @Nullable RetryModel retry,
        @Nullable LimitModel limit) {

    /** Returns the message parameters. A valid handler has exactly one. */
    public List<Parameter> messages() {
        return method.parameters(Parameter.Role.MESSAGE);
    }

    /** Returns whether the handler has exactly one message parameter, whose type can be a message. */
    public boolean hasValidMessage() {
        return messages().size() == 1 && messages().get(0).kind().isMessage();
    }

    /** Returns the type of the message parameter, which must exist. */
    public TypeName messageType() {
        return messages().get(0).type();
    }

    /** Returns the method name with the message type, such as {@code closed(CartMessage)}. */
    public String label() {
        return method.name()
                + messages().stream()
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
            case MESSAGE, CONTEXT, REPLY_TO -> true;
            default -> false;
        };
    }
}
