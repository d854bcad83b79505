package dev.casty.runtime.actor.host;

import dev.casty.Result;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedContext;
import org.jspecify.annotations.Nullable;

/**
 * The message for an {@code @OnResult} method. The name of this class appears in message metrics.
 *
 * @param receiver the actor class that was called
 * @param type the class of the call, as the receiver declares it
 * @param id the call's delivery id
 * @param refusal the exception with which the receiver has refused the call, if that is known
 */
public record CallResult(
        Class<?> receiver,
        Class<?> type,
        Object call,
        Result<?> result,
        String id,
        @Nullable Throwable refusal) {
    /** Leaves out the values, which may be sensitive. */
    @Override
    public String toString() {
        return Descriptions.name(result) + " for " + Descriptions.name(call);
    }

    /** Calls the {@code @OnResult} method of an actor. Returns false if it has none. */
    @SuppressWarnings("unchecked") // the instance has the type's class
    public boolean passTo(ActorType<?, ?> actor, Object instance, GeneratedContext<?> context) throws Throwable {
        return ((ActorType<Object, ?>) actor).handleResult(instance, receiver, type, call, result, context);
    }
}
