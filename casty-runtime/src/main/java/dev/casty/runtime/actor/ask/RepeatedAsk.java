package dev.casty.runtime.actor.ask;

import dev.casty.AskException;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.turn.RequestOutcome;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An ask that Casty repeats until it has an outcome. A rollback of its handler doesn't reach other actors, so the outcome of a call or
 * a {@code once} request tells the caller what the handler has asked of them.
 */
public abstract class RepeatedAsk extends Ask {
    /** The outcomes of the {@code once} requests that the handler has made, or null if there are none. */
    private volatile @Nullable Queue<Supplier<RequestOutcome>> requests;

    private volatile boolean hasAskedOutside;

    RepeatedAsk(Object content, ActorEndpoint asked) {
        super(content, asked);
    }

    @Override
    public final void madeRequest(Supplier<RequestOutcome> outcome) {
        if (tag() != null) {
            var known = Objects.requireNonNullElseGet(requests, ConcurrentLinkedQueue<Supplier<RequestOutcome>>::new);
            known.add(outcome);
            requests = known;
        }
    }

    @Override
    public final void askedOutside() {
        hasAskedOutside = tag() != null;
    }

    public final boolean hasAskedOutside() {
        return hasAskedOutside;
    }

    /** Whether the handler has made a {@code once} request that wasn't refused. */
    public final boolean hasAsked() {
        var known = requests;
        return known != null && known.stream().anyMatch(each -> each.get().mayHaveEffect());
    }

    /** Returns the failure with which the ask has ended, and what that leaves behind. */
    final AskException withTrace(AskException failure) {
        if (hasAsked()) {
            return OutcomeCodec.withTrace(failure, OutcomeCodec.Trace.ONCE_REQUEST);
        }
        return hasAskedOutside ? OutcomeCodec.withTrace(failure, OutcomeCodec.Trace.OUTSIDE_ASK) : failure;
    }
}
