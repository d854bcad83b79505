package dev.casty.runtime.durable.effects.outbox;

import dev.casty.ActorFailedException;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.failure.AttemptOutcome.Reason;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.parts.CallTable.Call;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.StoredReply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Commits the outcomes of a caller's calls in batches, and then tells the receivers that they can forget the replies.
 * Confined to the actor's thread.
 *
 * <p>A release is sent only once. If it is lost, closing the sequence releases the replies that were given at once, and
 * the answer to the receiver's next announcement releases a deferred one.
 */
final class ReplyReleases {

    private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A batch of this size is released at once, long before a receiver would hold back further calls. */
    private static final int BATCH_BYTES = 128 << 10;

    private static final int OUTCOME_BYTES = 512;

    private final Activation activation;
    private final ActivationTimer timer;
    private final Map<DeliverySequence, Destination> sequences = new LinkedHashMap<>();
    private final List<Runnable> fetched = new ArrayList<>();
    private final Set<Destination> heldBack = new HashSet<>();
    private long bytes;
    private int uncommitted;

    ReplyReleases(Activation activation) {
        this.activation = activation;
        timer = ActivationTimer.approximate(activation, this::commit);
    }

    boolean isIdle() {
        return !timer.isSet() && uncommitted == 0;
    }

    /** Releases the replies that have come with a sequence's confirmations, and again if the receiver asks for that. */
    void attemptEnded(DeliverySequence sequence, Destination to, AttemptOutcome outcome) {
        var failure = outcome.cause();
        boolean isHeldBack = outcome.isRejected(Reason.UNRELEASED_REPLIES);
        if (isHeldBack) {
            heldBack.add(to);
        } else if (failure instanceof ActorFailedException) {
            heldBack.remove(to); // the backoff after a handler's failure is not cut short
        }
        // The sequence of a single call is closed right after its result, which releases the reply.
        if (isHeldBack || (failure == null && (to.isSteady() || to.unconfirmedAttempts > 0))) {
            sequences.put(sequence, to);
            commitSoon();
        }
    }

    /** Releases a reply that an inquiry has fetched. */
    void afterFetching(Call call, CallPeer receiver) {
        var release = new CallSignal(CallSignal.Kind.RELEASE, call.sequence(), call.number());
        fetched.add(() -> receiver.signal(release, outcome -> {}));
        commitSoon();
    }

    /** Counts an outcome toward the size of the batch. */
    void count(StoredReply outcome) {
        bytes += OUTCOME_BYTES + outcome.value().bytes().length;
        if (bytes >= BATCH_BYTES) {
            timer.setWithin(0);
        }
    }

    void commitSoon() {
        timer.setWithin(DELAY_NANOS);
    }

    private void commit() {
        var batch = new ArrayList<>(fetched);
        sequences.forEach((sequence, to) -> batch.add(prepareRelease(sequence, to)));
        fetched.clear();
        sequences.clear();
        bytes = 0;
        uncommitted++;
        activation.parts.calls().writeSoon();
        activation.afterWrite(() -> {
            uncommitted--;
            batch.forEach(Runnable::run);
        });
    }

    /** Returns the task that releases the replies so far, and ends the channel's backoff if that has made room. */
    private Runnable prepareRelease(DeliverySequence sequence, Destination to) {
        var receiver = new CallPeer(activation, to.receiver, to.type);
        var release = new CallSignal(CallSignal.Kind.RELEASE_UP_TO, sequence.id(), sequence.settledUpTo());
        boolean makesRoom = bytes > 0;
        return () -> receiver.signal(release, outcome -> {
            if (makesRoom && heldBack.remove(to)) {
                to.retrySoon();
            }
        });
    }
}
