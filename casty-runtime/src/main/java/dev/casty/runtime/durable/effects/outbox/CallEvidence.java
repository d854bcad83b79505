package dev.casty.runtime.durable.effects.outbox;

import dev.casty.AskException;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.turn.Services;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.verdict.Evidence;
import dev.casty.runtime.durable.effects.verdict.Evidence.Answer;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.runtime.durable.parts.CallTable.Call;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.SagaNotes;
import dev.casty.runtime.durable.parts.SagaNotes.CallFact;
import dev.casty.saga.GetResult;
import dev.casty.spi.ActorType;

/** Stores what the attempts of a saga's call reveal, and turns that into its {@link Verdict}. Confined to the actor's thread. */
public record CallEvidence(Activation activation) {
    /** How late the wake-up of a saga that waits for a permit usually is. */
    private static final long WAKE_UP_MILLIS = 2_000;

    private SagaNotes notes() {
        return new SagaNotes(activation.parts);
    }

    /** Records the failure of an attempt. A receiver that is not durable refuses with a permanent one. */
    void attemptFailed(String id, Throwable failure, boolean isPermanent, boolean isDurable) {
        var trace = OutcomeCodec.traceIn(failure);
        if (trace == OutcomeCodec.Trace.ONCE_REQUEST) {
            notes().add(id, CallFact.ASKED);
        } else if (trace == OutcomeCodec.Trace.OUTSIDE_ASK && isDurable) {
            notes().add(id, CallFact.ASKED_OUTSIDE);
        }
        if (!isDurable && !isPermanent) {
            notes().add(id, CallFact.EXTERNAL_ATTEMPT_UNFINISHED);
        } else if (isDurable && failure instanceof AskException why && why.mayHaveBeenProcessed()) {
            notes().add(id, CallFact.ATTEMPT_UNFINISHED);
        }
    }

    void answered(String id, RequestStatus status) {
        if (status.hasAsked()) {
            notes().add(id, CallFact.ASKED);
        }
    }

    /** An earlier activation may have been cut off in an attempt, unless it has left the call to wait for a permit. */
    void recovered(OutboxEntry call, boolean isDurable) {
        if (!isDurable) {
            notes().add(call.id(), CallFact.EXTERNAL_ATTEMPT_UNFINISHED);
        } else if (activation.wallMillis() - call.ticket().wakeMillis() > WAKE_UP_MILLIS) {
            notes().add(call.id(), CallFact.ATTEMPT_UNFINISHED);
        }
    }

    /** Returns the verdict on a call that has an outcome. */
    Verdict verdictOn(Call call, Object message) {
        return Verdict.of(of(call, message));
    }

    /** Whether withdrawing a pending call from its durable receiver may leave work behind. */
    boolean doubtsWithdrawal(Call call) {
        return Verdict.of(rejected(call)) == Verdict.UNKNOWN || hasAsked(call);
    }

    /**
     * Whether the receiver has made a {@code once} ask for the call that wasn't refused. That doesn't change the verdict, because the
     * ask may be a read or a log entry, or the receiver may have reversed it.
     */
    public boolean hasAsked(Call call) {
        return notes().has(call.id(), CallFact.ASKED);
    }

    /**
     * Whether a rolled-back attempt of a durable receiver may have reached a service. That doesn't change the verdict, because
     * the service may be a lookup, and a saga with such a receiver must not wait for an operator.
     */
    public boolean mayHaveUsedService(Call call, ActorType<?, ?> receiver, Object message) {
        return notes().has(call.id(), CallFact.ASKED_OUTSIDE)
                || (notes().has(call.id(), CallFact.ATTEMPT_UNFINISHED)
                        && !(message instanceof GetResult)
                        && Services.areProvidedTo(receiver));
    }

    private Evidence of(Call call, Object message) {
        var reply = call.reply();
        var answer = switch (reply.state()) {
            case DONE -> Answer.HANDLED;
            // The other saga may have completed, and have been deleted since.
            case REFUSED -> OutcomeCodec.isExpiredResult(message, reply.reason()) ? Answer.MISSING : Answer.REJECTED;
            case PENDING, NO_REPLY -> OutcomeCodec.isWithdrawn(reply.reason()) ? Answer.REJECTED : Answer.MISSING;
        };
        return answer == Answer.REJECTED ? rejected(call) : new Evidence(answer, false, false);
    }

    private Evidence rejected(Call call) {
        boolean isExternal = notes().has(call.id(), CallFact.EXTERNAL_ATTEMPT_UNFINISHED);
        return Evidence.rejected(isExternal || notes().has(call.id(), CallFact.ATTEMPT_UNFINISHED), isExternal);
    }
}
