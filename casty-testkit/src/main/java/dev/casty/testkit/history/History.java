package dev.casty.testkit.history;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Records the operations of concurrent clients in one process, for a {@link Linearizability} check. A logical clock
 * puts the starts and ends of all operations in a total order. This class is thread-safe.
 *
 * <p>Each operation has a key that identifies the object on which it acts, typically the name of an actor. Keys are
 * checked independently of each other.
 *
 * @param <I> the type of the inputs, typically messages
 * @param <O> the type of the outputs, typically replies
 * @since 0.1.0
 */
public final class History<I, O> {
    private final AtomicLong clock = new AtomicLong();
    private final List<Call<I, O>> calls = new ArrayList<>();

    /** Creates an empty history. */
    public History() {}

    /**
     * An operation that a client has started. Its outcome is unknown until {@link #ended(Outcome)} is called.
     *
     * @param <I> the input type
     * @param <O> the output type
     */
    public static final class Call<I, O> {
        private final AtomicLong clock;
        private final String key;
        private final I input;
        private final long began;
        private Outcome<O> outcome = new Outcome.Unknown<>();
        private long ended;

        private Call(AtomicLong clock, String key, I input) {
            this.clock = clock;
            this.key = key;
            this.input = input;
            began = clock.incrementAndGet();
        }

        /**
         * Records that the operation has just ended with the given outcome.
         *
         * @throws IllegalStateException if the operation has already ended
         */
        public synchronized void ended(Outcome<O> with) {
            if (ended != 0) {
                throw new IllegalStateException(operation() + " has already ended, and can't end again with " + with);
            }
            outcome = with;
            ended = clock.incrementAndGet();
        }

        private synchronized Operation<I, O> operation() {
            return new Operation<>(key, input, outcome, began, Math.max(began, ended));
        }
    }

    /** Records the start of an operation. Call this method before sending the request. */
    public Call<I, O> begin(String key, I input) {
        var call = new Call<I, O>(clock, key, input);
        synchronized (calls) {
            calls.add(call);
        }
        return call;
    }

    /**
     * Runs a blocking ask, records it as an operation, and returns the reply. If the ask throws an exception, the
     * {@linkplain Outcome#of corresponding outcome} is recorded and the exception is rethrown.
     */
    public O ask(String key, I input, Supplier<O> ask) {
        var call = begin(key, input);
        try {
            var answer = ask.get();
            call.ended(new Outcome.Returned<>(answer));
            return answer;
        } catch (RuntimeException e) {
            call.ended(Outcome.of(e));
            throw e;
        }
    }

    /**
     * Starts an asynchronous ask, and records its outcome when its stage completes. If the supplier itself throws an
     * exception, the {@linkplain Outcome#of corresponding outcome} is recorded and the exception is rethrown.
     */
    public void askAsync(String key, I input, Supplier<? extends CompletionStage<? extends O>> ask) {
        var call = begin(key, input);
        try {
            var _ = ask.get()
                    .whenComplete((answer, failure) ->
                            call.ended(failure == null ? new Outcome.Returned<>(answer) : Outcome.of(failure)));
        } catch (RuntimeException e) {
            call.ended(Outcome.of(e));
            throw e;
        }
    }

    /** Returns a snapshot of all operations so far. Operations that haven't ended have an unknown outcome. */
    public List<Operation<I, O>> operations() {
        synchronized (calls) {
            return calls.stream().map(Call::operation).toList();
        }
    }
}
