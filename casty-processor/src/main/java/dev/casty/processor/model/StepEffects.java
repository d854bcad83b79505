package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import java.util.List;
import java.util.Set;

/**
 * What a step or an undo method of a saga does, as far as its source or else its parameters show.
 *
 * @param receivers the ref classes of all of its calls and deliveries; empty unless the list is certainly complete
 * @param refusers the durable actors that visibly can refuse a message that it delivers
 * @param unheard the same for a message that it sends without waiting for the outcome
 */
public record StepEffects(
        Set<Trait> traits, List<ClassName> receivers, List<ClassName> refusers, List<ClassName> unheard) {
    public static final StepEffects UNKNOWN = new StepEffects(Set.of(), List.of(), List.of(), List.of());

    public enum Trait {
        /** It makes calls or deliveries, or passes its context to code that may. */
        MESSAGES_ACTORS,
        /** One of those visibly goes to a durable actor. */
        MESSAGES_DURABLE_ACTOR,
        CALLS,
        /** A single attempt can make more than one call. */
        CALLS_SEVERAL,
        DELIVERS,
        ASKS,
        /** A single attempt can make more than one ask. */
        ASKS_SEVERAL,
        USES_REQUEST_ID,
        RUNS_TRANSACTION,
        /** Its only request is an idempotent transaction. */
        RUNS_ONLY_A_TRANSACTION,
        USES_SERVICE,
        /** Its use of a service is not visibly a lookup. */
        MAY_MAKE_REQUEST,
        LOOPS_OVER_SERVICE,
        /** An attempt can end with a refusal. */
        REFUSES,
        INVOKES_ITS_UNDO,
        /** Every method that it calls is known, so that no effect can be hidden in one. */
        IS_TRANSPARENT,
        /** An {@code @OnResult} method of its saga changes a field. */
        RESULTS_ARE_RECORDED
    }

    public boolean has(Trait... all) {
        return traits.containsAll(List.of(all));
    }
}
