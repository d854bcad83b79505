package dev.casty.testkit.history;

import java.util.Objects;
import java.util.function.BiFunction;

/**
 * The sequential specification of an actor, for a {@link Linearizability} check. It describes the replies of an actor
 * that handles one message at a time and never fails. Keep it as simple as possible, and independent of the actor's
 * implementation.
 *
 * @param <S> the state type, which must be immutable and implement {@code equals} and {@code hashCode}
 * @param <I> the type of the inputs, typically messages
 * @param <O> the type of the replies, which must implement {@code equals}
 * @since 0.1.0
 */
public interface Model<S, I, O> {
    /** Creates a model from an initial state and a function that returns the next state and the reply. */
    static <S, I, O> Model<S, I, O> of(S initial, BiFunction<S, I, Step<S, O>> apply) {
        Objects.requireNonNull(initial, "initial");
        Objects.requireNonNull(apply, "apply");
        return new Model<>() {
            @Override
            public S initial() {
                return initial;
            }

            @Override
            public Step<S, O> apply(S state, I input) {
                return apply.apply(state, input);
            }
        };
    }

    /** Returns a step with the next state and the reply. */
    static <S, O> Step<S, O> step(S state, O answer) {
        return new Step<>(state, answer);
    }

    /** Returns the state of a key before its first operation. */
    S initial();

    /** Returns the next state and the reply for an input. Must be deterministic and free of side effects. */
    Step<S, O> apply(S state, I input);

    /**
     * Returns whether the input could produce this reply in the given state or in any state reachable from it. The
     * default is {@code true}, which is always correct. Returning {@code false} lets the search prune all orders that
     * continue from this state, which helps if many outcomes are unknown.
     */
    default boolean mayAnswer(S state, I input, O answer) {
        return true;
    }

    /**
     * The result of applying an input to a state.
     *
     * @param state the next state
     * @param answer the reply
     * @param <S> the state type
     * @param <O> the reply type
     */
    record Step<S, O>(S state, O answer) {}
}
