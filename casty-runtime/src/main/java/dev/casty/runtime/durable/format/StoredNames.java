package dev.casty.runtime.durable.format;

import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the stored names of messages into names for logs and reports. An operation is named after its method if the
 * class of its receiver is known. Any other message keeps its stored name, without the package.
 */
public final class StoredNames {
    private StoredNames() {}

    /** Names a message by the stable name of its class. */
    public static String ofMessage(String stableName, @Nullable ActorType<?, ?> receiver) {
        return Optional.ofNullable(receiver)
                .flatMap(type -> operationOf(stableName, type))
                .orElseGet(() ->
                        stableName.substring(stableName.lastIndexOf('.') + 1).replace('$', '.'));
    }

    private static Optional<String> operationOf(String stableName, ActorType<?, ?> receiver) {
        int number = MessageCodecs.numberOfStored(receiver, stableName);
        return number < 0 ? Optional.empty() : receiver.messages().operationOf(number);
    }

    /** Names a message by the simple name of its class, as in the stamp of an entry, unless that is ambiguous. */
    public static String ofStamp(String simpleName, @Nullable ActorType<?, ?> receiver) {
        if (receiver == null) {
            return simpleName;
        }
        var messages = receiver.messages();
        var numbers = IntStream.range(0, messages.size())
                .filter(each -> messages.classOf(each).getSimpleName().equals(simpleName))
                .toArray();
        return numbers.length == 1 ? messages.operationOf(numbers[0]).orElse(simpleName) : simpleName;
    }
}
