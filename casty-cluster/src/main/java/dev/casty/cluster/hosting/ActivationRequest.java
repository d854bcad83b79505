package dev.casty.cluster.hosting;

import dev.casty.ActorSpec;
import dev.casty.AskException;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.runtime.actor.host.HostedActor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request to activate a sharded actor.
 *
 * @param type the stable name of the expected actor class, or null to accept any class
 * @param encoded the spec to create the actor from, or null to activate only an existing actor
 * @param spec the decoded spec, if the request was made on this node
 * @param isImplicit whether the spec was derived from a key for a message, rather than passed to a spawn
 */
public record ActivationRequest(
        String key,
        @Nullable String type,
        @Nullable EncodedSpec encoded,
        @Nullable ActorSpec<?> spec,
        boolean isImplicit) {
    /** Returns a request that doesn't create the actor. */
    public static ActivationRequest existing(String key, @Nullable String type) {
        return new ActivationRequest(key, type, null, null, false);
    }

    public sealed interface Outcome {
        /** The actor is running on this node. */
        record Running(HostedActor cell) implements Outcome {}

        /** The request failed permanently; any other node would refuse it too. */
        record Refused(Supplier<AskException> reason) implements Outcome {}

        /** The request failed temporarily and can be retried. */
        record RetryLater(String reason) implements Outcome {}

        /** The node with this storage ID is responsible for the actor. */
        record Redirect(long storageId) implements Outcome {}
    }
}
