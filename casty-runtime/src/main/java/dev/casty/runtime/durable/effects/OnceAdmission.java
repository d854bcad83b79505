package dev.casty.runtime.durable.effects;

import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.EffectCounters.Count;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.Fingerprint;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import dev.casty.runtime.durable.parts.SkippedNumbers;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.spi.MessageCodecs;
import org.jspecify.annotations.Nullable;

/** Decides whether a {@code once} request is new, a repetition or a conflict. Confined to the actor's thread. */
final class OnceAdmission {
    private static final String OUT_OF_REACH = "it has ids in a table of requests that this journal doesn't provide."
            + " Use the PostgresJournal without a wrapper, or copy its states with casty-journal";

    private static final StoredReply UNKNOWN = StoredReply.none("");

    private final Activation activation;
    private final RequestReceiver receiver;
    private final RequestTable table;
    private final RequestExpiry expiry;

    OnceAdmission(Activation activation, RequestReceiver receiver) {
        this.activation = activation;
        this.receiver = receiver;
        table = activation.parts.requests();
        expiry = receiver.expiry;
    }

    /** Whether the request is new. If not, its attempt has been answered or is waiting. */
    boolean admits(RequestMessage request) {
        var known = table.get(request.key);
        if (known != null || request.tag.kind() != RequestTag.Kind.ID || request.wasStashed()) {
            return admits(request, known);
        } else if (receiver.ids.areOutOfReach()) {
            receiver.fail(request.ask, "can't look up the id of", new IllegalStateException(OUT_OF_REACH));
            return false;
        }
        try {
            known = receiver.ids.find((RequestAttempt) request.ask);
        } catch (JournalException e) {
            receiver.fail(request.ask, "can't look up the id of", e);
            return false;
        }
        if (known == null && receiver.ids.isRecent(request.tag.name())) {
            // The next attempt finds the row, so no reply has to be kept in memory.
            activation.whenDurable(request.ask.replyEffect(RequestStatus.PENDING));
            return false;
        }
        return admits(request, known);
    }

    /** Returns the request that had an attempt's id, or null. Throws if that can't be found out. */
    @Nullable
    Request find(RequestAttempt attempt) {
        var known = table.get(RequestTable.ID + attempt.tag().name());
        if (known == null && receiver.ids.areOutOfReach()) {
            throw new IllegalStateException(activation.path + " can't look up an id, because " + OUT_OF_REACH);
        }
        return known == null ? receiver.ids.find(attempt) : known;
    }

    private boolean admits(RequestMessage request, @Nullable Request known) {
        boolean isId = request.tag.kind() == RequestTag.Kind.ID;
        if (known == null && isId && expiry.mayHaveEvicted(request.tag.number())) {
            receiver.replyWithNone(
                    request,
                    OutcomeCodec.FORGOTTEN_ID + "been evicted since;" + " increase the count of @RequestRetention");
        } else if (known == null && isId && expiry.mayHaveExpired(request.tag, request.ask)) {
            receiver.replyWithNone(
                    request,
                    OutcomeCodec.FORGOTTEN_ID + "expired since; make the time of"
                            + " @RequestRetention longer than the ask's timeout and the retries of the asking handler");
        } else if (known == null && isId && expiry.isFullOfIds()) {
            receiver.rejectAsFull(
                    request.ask,
                    expiry.maxUnexpiredIds()
                            + " unexpired request ids. Use PostgreSQL, or set a shorter time or a count in"
                            + " @RequestRetention");
        } else if (known == null) {
            var prefix = isId ? RequestTable.ID : RequestTable.SOURCE;
            if (table.hasCapacity(prefix, expiry.limitOf(prefix))) {
                // Only now, so that shedding never hides the outcome of an earlier attempt.
                return request.wasStashed() || !activation.system.shedder.sheds(request.ask);
            }
            receiver.rejectAsFull(request.ask, expiry.limitOf(prefix) + (isId ? " unanswered requests" : " sources"));
        } else if (request.tag.sourceNumber() > known.number()) {
            return true;
        } else if (request.tag.sourceNumber() < known.number()) {
            skip(request);
        } else if (MessageCodecs.numberOfStored(
                                activation.type(), known.message().type())
                        != receiver.numberOf(request.message())
                || request.content.differsFrom(known.message())) {
            activation.count(Count.REQUESTS_IN_CONFLICT);
            // The id is left out, because it is the client's text and may be a secret.
            var text = activation.path + " did not handle " + Descriptions.name(request.message()) + ": its "
                    + (isId ? "id" : "source and number") + " must be new, but belonged to a different message";
            activation.whenDurable(request.ask.replyEffect(new RequestStatus(RequestStatus.Kind.CONFLICT, text)));
        } else {
            activation.count(Count.REQUESTS_REPEATED);
            receiver.repeat(request, known);
        }
        return false;
    }

    /** Answers a {@link CallSignal#FENCE}. An unused id gets an entry that conflicts with every message. */
    void fence(RequestAttempt attempt) {
        var tag = attempt.tag();
        Request known;
        try {
            known = find(attempt);
        } catch (JournalException | IllegalStateException e) {
            receiver.fail(attempt, "can't look up the id of", e);
            return;
        }

        if (known != null || receiver.ids.isRecent(tag.name())) {
            var reply = known == null ? StoredReply.PENDING : known.reply();
            activation.whenDurable(attempt.replyEffect(hasChanged(reply)));
        } else if (expiry.mayHaveEvicted(tag.number()) || expiry.mayHaveExpired(tag, attempt)) {
            activation.whenDurable(attempt.replyEffect(hasChanged(UNKNOWN)));
        } else {
            // A failed attempt may have changed other actors.
            boolean hasAsked = new AskNotes(activation.parts, AskNotes.scopeOfRequest(tag.name())).hasAsked();
            var reply = hasAsked ? StoredReply.refused("").afterRequest() : StoredReply.UNCHANGED;
            receiver.store(Request.ofId(tag.name(), expiry.retentionEndMillis(), Fingerprint.ofType(""), reply));
            expiry.schedule();
            activation.writeRefusal(attempt.replyEffect(hasChanged(reply)));
        }
    }

    private Object hasChanged(StoredReply reply) {
        return switch (reply.state()) {
            case DONE -> !reply.isUnchanged();
            case REFUSED ->
                reply.isRefusalAfterRequest()
                        ? receiver.noReply(CallSignal.FENCE, OutcomeCodec.REJECTED_AFTER_REQUEST)
                        : false;
            case PENDING -> RequestStatus.PENDING;
            case NO_REPLY -> receiver.noReply(CallSignal.FENCE, "the outcome of the request is no longer stored");
        };
    }

    /** Answers a number below the mark of its source. */
    private void skip(RequestMessage request) {
        activation.count(Count.REQUESTS_REPEATED);
        var skipped = new SkippedNumbers(table, request.tag.name());
        if (skipped.contains(request.tag.number())) {
            var text = receiver.noReply(
                            request.message(),
                            "this number never succeeded, and a later number of its source has been handled since;"
                                    + " send the request with once(id) if it is still needed")
                    .text();
            var cause = skipped.causeOf(request.tag.number())
                    .map(each -> each.exception(activation.type().codecs(), activation.surroundings()))
                    .orElse(null);
            activation.whenDurable(
                    request.ask.replyEffect(new RequestStatus(RequestStatus.Kind.NO_REPLY, text, cause)));
        } else if (activation.type().messages().replyOf(receiver.numberOf(request.message())) == void.class) {
            activation.whenDurable(request.ask.replyEffect(null));
        } else {
            receiver.replyWithNone(
                    request, "it has already handled a later number of this source, and keeps only the latest reply");
        }
    }

    /** Records the numbers that a source leaves behind when its mark moves to a request. */
    void advance(RequestMessage request, @Nullable Request mark) {
        var skipped = new SkippedNumbers(table, request.tag.name());
        long from = mark == null ? -1 : mark.number();
        if (request.tag.number() > from + 1) {
            skipped.firstFailureBetween(from, request.tag.number()).ifPresent(this::warnOfSkippedFailure);
        }
        skipped.advance(from, request.tag.number());
        if (mark != null && mark.reply().state() == StoredReply.State.REFUSED) {
            skipped.addFailure(mark.number(), mark.reply());
        }
    }

    private void warnOfSkippedFailure(long number) {
        var text = activation.path + " will never handle the number " + number
                + " of an ordered source, because that failed and the sender has continued with a"
                + " later one. Retry a failed number before the next, or send it with once(id) if it"
                + " is still needed";
        activation.system.events().warn(activation.type().actorClass(), text);
    }

    /** Records a number of a source whose handler has thrown. */
    void failed(RequestMessage request, Throwable cause) {
        if (request.tag.kind() == RequestTag.Kind.SOURCE) {
            var refusal =
                    StoredReply.refused(cause, activation.type().codecs(), activation.persistence.state()::encode);
            new SkippedNumbers(table, request.tag.name()).addFailure(request.tag.number(), refusal);
            activation.writeRefusal(null); // gives no state to a keyed actor that has none
        }
    }
}
