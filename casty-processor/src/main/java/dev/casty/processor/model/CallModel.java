package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.SerializabilityCheck;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes an actor's part in calls and {@code once} requests.
 *
 * @param results its {@code @OnResult} methods
 * @param retention its {@code @RequestRetention} annotation; null if it has none
 */
public record CallModel(
        List<ResultHandler> results, @Nullable RequestRetention retention) {
    public static final CallModel NONE = new CallModel(List.of(), null);

    /**
     * An {@code @OnResult} method.
     *
     * @param receiverClass the value of the annotation
     * @param receiver the actor that is called; null if the class is not an actor
     */
    public record ResultHandler(
            Method method,
            ClassName receiverClass,
            @Nullable Receiver receiver) {
        /** Whether the method has one message parameter, one result parameter and otherwise only contexts. */
        public boolean hasCallAndResult() {
            return method.parameters(Parameter.Role.MESSAGE).size() == 1
                    && method.parameters(Parameter.Role.RESULT).size() == 1;
        }

        /** Returns the receiver's message that the method takes. */
        public Optional<Message> message() {
            if (receiver == null || !hasCallAndResult()) {
                return Optional.empty();
            }
            var type = TypeNames.erased(
                    method.parameters(Parameter.Role.MESSAGE).get(0).type());
            return receiver.messages().stream()
                    .filter(each -> each.name().equals(type))
                    .findFirst();
        }
    }

    /**
     * The facts about a called actor that its callers need.
     *
     * @param expectsStoredMessages see {@link ActorModel#expectsStoredMessages}
     */
    public record Receiver(
            Declaration declaration,
            String stableName,
            ClassName ref,
            List<Message> messages,
            SerializabilityCheck serializability,
            boolean expectsStoredMessages,
            boolean isPool) {}

    /**
     * The values of {@code @RequestRetention}.
     *
     * @param count null unless it is set
     */
    public record RequestRetention(
            DurationText time, @Nullable Integer count, Origin origin) {}
}
