package dev.casty.runtime.durable.transaction;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.RequestMessage;
import dev.casty.runtime.durable.transaction.HoldRequest.Attempt;
import dev.casty.runtime.durable.transaction.StepResult.EarlierRun;
import dev.casty.runtime.durable.transaction.StepResult.Failed;
import dev.casty.runtime.durable.transaction.StepResult.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers a transaction's asks to one participant. In an idempotent transaction, each is a {@code once} request. The first has
 * the transaction's id, and the others add their position to it. Confined to the actor's thread.
 */
final class HeldAsks {
    private static final String BEFORE_POSITION = ";ask=";

    /** The answers of a refused transaction have ids of their own, so that no other request takes them for successes. */
    private static final String BEFORE_REFUSED_POSITION = ";refused=";

    private final Holds holds;
    private final Turn turn;
    private final Supplier<ActorEffects> effects;
    private final Attempt attempt;
    private final long deadlineNanos;

    private int count;
    private int handlersRun;

    /** How an earlier run with the transaction's id has ended; null until that has been looked up. */
    private @Nullable EarlierRun earlier;

    /** The asks of an idempotent transaction for which a handler has run. */
    private final List<RequestMessage> answered = new ArrayList<>(1);

    private @Nullable Throwable refusal;

    /** The lookups so far, by id. */
    private final Map<String, @Nullable Object> lookedUp = new HashMap<>(2);

    /** Receives the answer to one ask. */
    private final class Answer implements RequestAttempt.Caller {
        boolean isGiven;

        @Nullable
        Object reply;

        @Nullable
        Throwable failure;

        @Override
        public long nanosLeft() {
            return deadlineNanos - holds.waits.nanoTime();
        }

        @Override
        public void onOutcome(RequestAttempt ask, @Nullable Object value, @Nullable Throwable why) {
            isGiven = true;
            reply = value;
            failure = why;
        }
    }

    HeldAsks(Holds holds, Turn turn, Supplier<ActorEffects> effects, Attempt attempt, long deadlineNanos) {
        this.holds = holds;
        this.turn = turn;
        this.effects = effects;
        this.attempt = attempt;
        this.deadlineNanos = deadlineNanos;
    }

    int handlersRun() {
        return handlersRun;
    }

    StepResult handle(Object content) {
        var answer = new Answer();
        var ask = newAsk(content, idAt(count++), answer);
        if (turn.isDeleting()) {
            return new Failed(Kind.PERMANENT, describe(ask, "has deleted its state earlier in the transaction"), null);
        }
        var request = attempt.hasId() ? admit(ask) : null;
        boolean runs = request != null || !attempt.hasId();
        if (runs && run(request == null ? ask : request) instanceof Ending.Failed(var cause)) {
            var text = turn.actor().path() + " failed while handling " + Descriptions.name(ask.message()) + ": "
                    + Descriptions.describe(cause);
            return new Failed(Kind.PERMANENT, text, cause);
        }
        turn.persistence().effects().releaseAnswerTo(ask);
        if (runs && answer.failure != null) {
            refusal = request == null ? OutcomeCodec.decodeRefusal(answer.failure) : request.refusal();
        }
        return resultOf(ask, answer);
    }

    private String idAt(int position) {
        if (earlier() == EarlierRun.REFUSED) {
            return refusedIdAt(position);
        }
        return position == 0 ? attempt.requestId() : attempt.requestId() + BEFORE_POSITION + position;
    }

    private String refusedIdAt(int position) {
        return attempt.requestId() + BEFORE_REFUSED_POSITION + position;
    }

    private EarlierRun earlier() {
        if (earlier == null) {
            boolean isKnown = attempt.hasId() && isStored(attempt.requestId());
            earlier = !isKnown ? EarlierRun.NONE : isStored(refusedIdAt(0)) ? EarlierRun.REFUSED : EarlierRun.COMMITTED;
        }
        return earlier;
    }

    private RequestAttempt newAsk(Object content, String id, Answer answer) {
        var tag = new RequestTag(RequestTag.Kind.ID, id, attempt.retryMillis());
        return new RequestAttempt(content, turn.actor(), tag, holds.system.eventBus(), answer);
    }

    /** Returns null if the ask has been answered without a handler. */
    private @Nullable RequestMessage admit(RequestAttempt ask) {
        lookUp(ask);

        var request = effects.get().receiveRequest(ask);
        if (request != null) {
            answered.add(request);
        }
        return request;
    }

    private void lookUp(RequestAttempt ask) {
        var lookups = turn.persistence().lookups();
        if (lookups == null) {
            return;
        }
        var id = ask.tag().name();
        if (ask.startLookup(() -> lookedUp.get(id)) == null) {
            var ahead = lookups.takeAhead(id);
            if (lookups.isRecent(id)) {
                turn.persistence().awaitWrites(); // so that a new lookup finds the row
            } else if (ahead != null) {
                ask.replaceLookup(ahead);
            }
        }
        var done = new CompletableFuture<Boolean>();
        if (lookups.mustWait(ask, () -> done.complete(true)) && !holds.waits.await(done, deadlineNanos)) {
            throw new JournalUnavailableException("the id of the transaction could not be looked up in time", null);
        }
        lookedUp.put(id, ask.lookup());
    }

    private Ending run(Input input) {
        handlersRun++;
        var observed = input.observed();
        var running = observed == null ? null : observed.begun();
        input.admit();
        var ending = turn.run(input);
        if (observed != null) {
            observed.ended(running, ending instanceof Ending.Failed(var cause) ? cause : null);
        }
        return ending;
    }

    private StepResult resultOf(RequestAttempt ask, Answer answer) {
        var failure = answer.failure;
        if (failure != null) {
            var refused = refusal == null ? OutcomeCodec.decodeRefusal(failure) : refusal;
            var cause = Objects.requireNonNullElse(failure.getCause(), failure);
            boolean isRepeatedRefusal = earlier == EarlierRun.REFUSED && !(cause instanceof JournalException);
            var kind = refused != null || isRepeatedRefusal
                    ? Kind.REFUSED
                    : cause instanceof JournalException ? Kind.TEMPORARY : Kind.PERMANENT;
            return new Failed(kind, String.valueOf(failure.getMessage()), refused == null ? cause : refused);
        } else if (!answer.isGiven) {
            return new Failed(Kind.CONFLICT, describe(ask, "has an unanswered request with the same id"), null);
        } else if (answer.reply instanceof RequestStatus status) {
            return switch (status.kind()) {
                case CONFLICT -> new Failed(Kind.CONFLICT, status.text(), null);
                case PENDING -> new Failed(Kind.TEMPORARY, describe(ask, "must look up the id again"), null);
                case NO_REPLY, REFUSED -> new Failed(Kind.NO_REPLY, status.text(), null);
            };
        }
        return new StepResult.Replied(answer.reply);
    }

    private String describe(RequestAttempt ask, String reason) {
        return turn.actor().path() + " did not handle " + Descriptions.name(ask.message()) + ": it " + reason;
    }

    /** Returns what was stored under the transaction's id before this attempt. May block. */
    EarlierRun earlierRun() {
        return earlier() != EarlierRun.NONE && (count == 0 || isStored(idAt(count))) ? EarlierRun.LONGER : earlier();
    }

    private boolean isStored(String id) {
        var probe = newAsk(this, id, new Answer());
        lookUp(probe);
        return effects.get().isKnown(probe);
    }

    /** Stores the answers again after a rollback, so that a repetition takes the same way to the refusal. */
    void commitAnswers() {
        effects.get().commitAnswers(attempt.requestId(), answered, this::refusedIdAt);
    }
}
