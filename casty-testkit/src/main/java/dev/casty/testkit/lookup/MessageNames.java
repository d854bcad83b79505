package dev.casty.testkit.lookup;

import dev.casty.spi.ActorType;
import dev.casty.spi.Operation;
import java.util.Optional;

/** Names messages in traces and failures: an operation after its method, and any other after its simple class name. */
public final class MessageNames {
    private MessageNames() {}

    public static String of(Object message) {
        return message instanceof Operation<?> operation
                ? operation.name(false)
                : message.getClass().getSimpleName();
    }

    /** Describes any message of a type, such as {@code a Receipt} or {@code a call of Cart.add}. */
    public static String anyOf(Class<?> type) {
        var operation = Operation.class.isAssignableFrom(type) ? operationOf(type) : Optional.<String>empty();
        return operation.map(name -> "a call of " + name).orElse("a " + type.getSimpleName());
    }

    private static Optional<String> operationOf(Class<?> type) {
        return ActorTypeLookup.all().stream()
                .map(ActorType::messages)
                .filter(messages -> messages.indexOf(type) >= 0)
                .flatMap(messages -> messages.operationOf(messages.indexOf(type)).stream())
                .findFirst();
    }

    /** Returns the source code that names a message's class, such as {@code CartOp.Add.class}. */
    public static String classLiteral(Object message) {
        var type = message.getClass();
        var outer = message instanceof Operation<?> ? type.getEnclosingClass().getSimpleName() + "." : "";
        return outer + type.getSimpleName() + ".class";
    }
}
