package dev.casty.runtime.durable.effects.saga;

import dev.casty.ReplyTo;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.Refusals;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.saga.SagaFailedException;
import dev.casty.saga.SagaStatus;
import dev.casty.spi.SagaActor;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Answers the callers that wait for a saga's end, with its result or with the refusal for which it was undone. */
record SagaResults<R extends @Nullable Object>(SagaActor<R> saga, SagaSession session) {
    /** Plain asks leave no sign when they time out, so only the latest ones are kept. */
    private static final int MAX_PLAIN_WAITERS = 100;

    void add(ReplyTo<R> waiter) throws Exception {
        if (status().hasEnded()) {
            reply(waiter);
            return;
        }
        var waiters = saga.sagaWaiters();
        waiters.add(waiter);
        var plain = waiters.stream()
                .filter(each -> !(each instanceof StoredReplyTo))
                .toList();
        if (plain.size() > MAX_PLAIN_WAITERS) {
            waiters.remove(plain.getFirst());
        }
    }

    /** Checks that the result can be computed, if anyone waits for it. */
    void prepare() throws Exception {
        if (!saga.sagaWaiters().isEmpty()) {
            saga.sagaResult();
        }
    }

    void replyToWaiters() throws Exception {
        for (var each : saga.sagaWaiters()) {
            reply(each);
        }
        saga.sagaWaiters().clear();
    }

    /** Stores the exception with which the current step has failed first. */
    void refusedWith(Throwable refusal) {
        var activation = session.activation;
        session.notes.setRefusal(StoredReply.refused(
                Refusals.mark(activation.type(), refusal, activation.system.events()),
                activation.type().codecs(),
                activation.persistence.state()::encode));
    }

    private void reply(ReplyTo<R> waiter) throws Exception {
        if (status().phase() == SagaStatus.Phase.COMPLETED) {
            waiter.send(saga.sagaResult());
        } else {
            waiter.fail(failure());
        }
    }

    private Throwable failure() {
        var failure = new SagaFailedException(status().reason());
        var stored = session.notes.refusal();
        var activation = session.activation;
        var refusal = stored == null ? null : stored.exception(activation.type().codecs(), activation.surroundings());
        return refusal instanceof DeclaredRefusal ? refusal : failure.initCause(refusal);
    }

    private SagaStatus status() {
        return Objects.requireNonNull(saga.sagaProgress(), "progress").status();
    }
}
