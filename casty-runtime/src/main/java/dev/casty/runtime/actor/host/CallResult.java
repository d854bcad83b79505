package dev.casty.runtime.actor.host;

import dev.casty.Result;
import dev.casty.runtime.actor.telemetry.Descriptions;

/**
 * The message for an {@code @OnResult} method. The name of this class appears in message metrics.
 *
 * @param receiver the actor class that was called
 * @param type the class of the call, as the receiver declares it
 */
public record CallResult(Class<?> receiver, Class<?> type, Object call, Result<?> result) {
    /** Leaves out the values, which may be sensitive. */
    @Override
    public String toString() {
        return Descriptions.name(result) + " for " + Descriptions.name(call);
    }
}
