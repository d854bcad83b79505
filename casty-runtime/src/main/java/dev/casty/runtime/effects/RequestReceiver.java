package dev.casty.runtime.effects;

import dev.casty.ActorFailedException;
import dev.casty.MailboxFullException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.ask.Ask;
import dev.casty.runtime.ask.DeliveredMessage;
import dev.casty.runtime.ask.RefusalReply;
import dev.casty.runtime.durable.EffectHolder;
import dev.casty.runtime.durable.parts.Fingerprint;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.runtime.host.DeferredEffect;
import dev.casty.runtime.host.Descriptions;
import dev.casty.runtime.host.RequestStatus;
import dev.casty.runtime.host.RequestTag;
import dev.casty.runtime.host.StoredReplyTo;
import dev.casty.runtime.telemetry.EffectCounters.Count;
import dev.casty.spi.MessageCodecs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles each {@code once} request and each call to a durable actor at most once, and repeats the stored reply to every
 * later attempt. A request is recognized by its entry in the {@link RequestTable}. A call is recognized by its channel's
 * mark, so forgetting its reply early only makes its result unknown. Confined to the actor's thread unless noted.
 *
 * <p>An attempt whose reply is pending waits here, in memory. It is told to ask again after a while and whenever the
 * instance ends, so no caller depends on this activation.
 */
final class RequestReceiver {
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The limit of sources, and of the replies to calls. */
    private static final int MAX_OTHER_ENTRIES = 10_000;

    private final EffectContext activation;
    private final StashedEffects stashedDeliveries;
    private final RequestTable table;
    private final ActivationTimer poll;
    private final ActivationTimer expiry;

    /** The attempts that wait for a pending reply, by its stamp. */
    private final Map<Long, List<Ask>> waiting = new LinkedHashMap<>();

    private final Map<StashKey, RequestMessage> stashed = new LinkedHashMap<>();

    /** The stamps of the requests whose handlers have returned a stage that is still running. */
    private final Set<Long> runningStages = new HashSet<>();

    private @Nullable RequestMessage current;

    private record StashKey(String key, long number, Fingerprint message) {
        static StashKey of(RequestMessage request) {
            return new StashKey(request.key, request.tag.sourceNumber(), request.fingerprint);
        }
    }

    /** A reply or a {@link RequestStatus}, or a refusal if the failure is not null. */
    record Answer(@Nullable Object reply, @Nullable Throwable failure) {}

    RequestReceiver(EffectContext activation, StashedEffects stashedDeliveries) {
        this.activation = activation;
        this.stashedDeliveries = stashedDeliveries;
        table = activation.parts.requests();
        poll = new ActivationTimer(activation, this::poll);
        expiry = new ActivationTimer(activation, this::removeExpired);
    }

    /** Whether the actor may be passivated. */
    boolean isIdle() {
        return waiting.isEmpty() && runningStages.isEmpty();
    }

    // ---- arrival

    /** Returns the message to handle, or null if the attempt needs no handler. */
    @Nullable
    RequestMessage receive(Ask ask) {
        RequestMessage request;
        try {
            request = describe(ask);
        } catch (RuntimeException e) { // from a codec
            fail(ask, "can't serialize", e);
            return null;
        }
        if (!admits(request)) {
            return null;
        }
        var earlier = stashed.isEmpty() ? null : stashed.get(StashKey.of(request));
        if (earlier == null || earlier.isExpired()) {
            return request;
        }
        askAgain(earlier.ask);
        earlier.ask = ask;
        return null;
    }

    private RequestMessage describe(Ask ask) {
        var tag = Objects.requireNonNull(ask.tag(), "tag");
        if (ask instanceof DeliveredMessage call) {
            var type = Fingerprint.ofType(activation.type().codecs().stableName(numberOf(ask.message())));
            return new RequestMessage(
                    this, activation, ask, RequestTable.CALL + call.delivery().id(), type);
        }
        var key = (tag.kind() == RequestTag.Kind.ID ? RequestTable.ID : RequestTable.SOURCE) + tag.name();
        var fingerprint = Fingerprint.of(
                ask.message(),
                activation.type().codecs(),
                numberOf(ask.message()),
                activation.host.persistence().state()::encode);
        return new RequestMessage(this, activation, ask, key, fingerprint);
    }

    /** Whether the request is new. If not, its attempt has been answered or is waiting. */
    private boolean admits(RequestMessage request) {
        return request.ask instanceof DeliveredMessage call ? admitsCall(request, call) : admitsOnce(request);
    }

    private boolean admitsCall(RequestMessage request, DeliveredMessage call) {
        var kind = request.tag.kind();
        long last = activation.parts.marks().last(call.sequence());
        if (call.delivery().crossesGenerations(activation.generation)) {
            call.rejectAsOfOtherGeneration();
        } else if (kind == RequestTag.Kind.INQUIRY || call.number() <= last) {
            repeat(request, table.get(request.key));
        } else if (call.previous() > last || stashedDeliveries.holdsBack(call.delivery())) {
            call.rejectAsEarly();
        } else if (kind == RequestTag.Kind.WITHDRAWAL) {
            return withdraw(call);
        } else if (table.hasCapacity(RequestTable.CALL, MAX_OTHER_ENTRIES)) {
            return true;
        } else {
            rejectAsFull(call, MAX_OTHER_ENTRIES + " unanswered calls");
        }
        return false;
    }

    private boolean withdraw(DeliveredMessage call) {
        if (activation.host.status() == EffectHost.Status.DORMANT
                && !activation.host.persistence().isStored()) {
            call.rejectAsAbandoned(); // bookkeeping must not create a state
        } else {
            activation.parts.marks().mark(call.sequence(), call.number());
            activation.commitRefusal(call.replyEffect(noReply(call.message(), "the call was withdrawn")));
        }
        return false;
    }

    private boolean admitsOnce(RequestMessage request) {
        var known = table.get(request.key);
        boolean isId = request.tag.kind() == RequestTag.Kind.ID;
        if (known == null && isId && mayHaveEvicted(request.tag.number())) {
            var reason = "an earlier attempt may have been handled, and its id may have been evicted since;"
                    + " increase the count of @RequestRetention";
            whenDurable(request.ask.replyEffect(noReply(request.message(), reason)));
        } else if (known == null && isId && mayHaveExpired(request)) {
            var reason = "an earlier attempt may have been handled, and its id may have expired since;"
                    + " make the time of @RequestRetention longer than the ask's timeout";
            whenDurable(request.ask.replyEffect(noReply(request.message(), reason)));
        } else if (known == null) {
            int limit = limitOf(isId ? RequestTable.ID : RequestTable.SOURCE);
            if (table.hasCapacity(isId ? RequestTable.ID : RequestTable.SOURCE, limit)) {
                return true;
            }
            rejectAsFull(request.ask, limit + (isId ? " unanswered requests" : " sources"));
        } else if (request.tag.sourceNumber() > known.number()) {
            return true;
        } else if (request.tag.sourceNumber() < known.number()) {
            activation.count(Count.REQUESTS_REPEATED);
            boolean isVoid = activation.type().messages().replyOf(numberOf(request.message())) == void.class;
            var reason = "it has already handled a later number of this source, and keeps only the latest reply";
            whenDurable(request.ask.replyEffect(isVoid ? null : noReply(request.message(), reason)));
        } else if (numberOf(known.message()) != numberOf(request.message())
                || known.message().differsFrom(request.fingerprint)) {
            activation.count(Count.REQUESTS_IN_CONFLICT);
            // The id is left out, because it is the client's text and may be a secret.
            var text = activation.path + " did not handle " + Descriptions.name(request.message()) + ": its "
                    + (isId ? "id" : "source and number") + " must be new, but belonged to a different message";
            whenDurable(request.ask.replyEffect(new RequestStatus(RequestStatus.Kind.CONFLICT, text)));
        } else {
            activation.count(Count.REQUESTS_REPEATED);
            repeat(request, known);
        }
        return false;
    }

    private void repeat(RequestMessage request, @Nullable Request known) {
        var ask = request.ask;
        if (known == null) {
            whenDurable(ask.replyEffect(noReply(request.message(), "no reply is stored")));
        } else if (RequestMessage.isOfStage(known.stamp()) && !runningStages.contains(known.stamp())) {
            whenDurable(
                    ask.replyEffect(noReply(request.message(), "it was handled, but its CompletionStage was lost")));
        } else if (known.reply().isPending()) {
            awaitReply(ask, known, this::whenDurable);
        } else {
            try {
                whenDurable(replyEffect(ask, decode(known)));
            } catch (RuntimeException e) { // from a codec, or from the constructor of the reply
                fail(ask, "can't read its stored reply to", e);
            }
        }
    }

    /** The delivery of a call is confirmed at once, so that the messages behind it proceed. */
    private void awaitReply(Ask ask, Request pending, Consumer<DeferredEffect> afterCommit) {
        if (ask instanceof DeliveredMessage && !RequestTag.INQUIRY.equals(ask.tag())) {
            afterCommit.accept(ask.replyEffect(RequestStatus.PENDING));
        } else {
            waiting.computeIfAbsent(pending.stamp(), any -> new ArrayList<>(1)).add(ask);
            poll.setWithin(POLL_NANOS);
        }
    }

    private void rejectAsFull(Ask ask, String content) {
        var text =
                activation.path + " did not handle " + Descriptions.name(ask.message()) + ": it already has " + content;
        ask.fail(() -> new MailboxFullException(text));
    }

    private void fail(Ask ask, String problem, RuntimeException cause) {
        var text = activation.path + " " + problem + " " + Descriptions.name(ask.message()) + ": " + cause.getMessage();
        ask.fail(() -> new ActorFailedException(text, cause));
    }

    // ---- handling

    void handling(@Nullable RequestMessage request) {
        current = request;
    }

    /** Adds a request to the current change, and replies once that is durable. The answer is null if it is pending. */
    void handled(RequestMessage request, Request entry, @Nullable Answer answer) {
        if (request.ask instanceof DeliveredMessage call) {
            activation.parts.marks().mark(call.sequence(), call.number());
        } else {
            activation.count(Count.REQUESTS_HANDLED);
        }
        table.put(entry, limitOf(entry.prefix()));
        if (answer == null) {
            awaitReply(request.ask, entry, activation::hold);
        } else {
            activation.hold(replyEffect(request.ask, answer));
        }
        scheduleExpiry();
    }

    void failed(RequestMessage request) {
        current = null;
        stashed.remove(StashKey.of(request), request);
    }

    void stashed(RequestMessage request) {
        var replaced = stashed.put(StashKey.of(request), request);
        if (replaced != null) {
            askAgain(replaced.ask);
        }
        poll.setWithin(POLL_NANOS);
    }

    /** Whether a request that was stashed is still to be handled. */
    boolean unstashed(RequestMessage request) {
        if (!stashed.remove(StashKey.of(request), request)) {
            return false;
        } else if (request.isExpired() || !activation.isCurrent()) {
            askAgain(request.ask);
            return false;
        }
        return admits(request);
    }

    // ---- later replies

    void stageBegan(long stamp) {
        runningStages.add(stamp);
    }

    /** Thread-safe. */
    void stageEnded(long stamp) {
        activation.runInTurn(() -> runningStages.remove(stamp));
    }

    /** Outside the actor's handlers, a reply gets a journal entry of its own. Thread-safe. */
    void answerFromAnyThread(StoredReplyTo request, @Nullable Object reply, @Nullable Throwable failure) {
        var answer = new Answer(reply, failure);
        var holder = EffectHolder.current();
        if (holder != null && activation.host.isOnOwnThread() && activation.isCurrent()) {
            answer(request, answer);
            return;
        }
        var effect = DeferredEffect.of(() -> activation.host.runInTurn(() -> answerInTurn(request, answer)));
        if (holder == null) {
            effect.release();
        } else {
            holder.hold(effect);
        }
    }

    private void answerInTurn(StoredReplyTo request, Answer answer) {
        if (!activation.isCurrent()) {
            deadLetter(answer, "the activation that received the request has ended")
                    .release();
            return;
        }
        try {
            answer(request, answer);
        } catch (RuntimeException e) { // from a codec
            answer(request, new Answer(null, e));
        }
        activation.commit();
    }

    /** Stores the reply to a pending request, as part of the current change. */
    void answer(StoredReplyTo request, Answer answer) {
        if (current != null && current.accepts(request, answer)) {
            return;
        }
        var pending = table.pending(request);
        if (pending == null) {
            activation.hold(deadLetter(answer, "its request is answered, has expired, or went to another actor"));
            return;
        }
        long expiryMillis = pending.prefix().equals(RequestTable.ID) ? retentionEndMillis() : pending.expiresMillis();
        resolve(pending, answer, expiryMillis);
    }

    private void resolve(Request pending, Answer answer, long expiryMillis) {
        var reply = encode(answer, pending.key(), pending.message());
        table.put(pending.answered(reply, expiryMillis), limitOf(pending.prefix()));
        var attempts = waiting.remove(pending.stamp());
        if (attempts != null) {
            attempts.forEach(each -> activation.hold(new LaterReply(each, replyEffect(each, answer))));
        }
    }

    /** If the replying handler fails, the request is still pending, so its caller must not see that failure. */
    private record LaterReply(Ask ask, DeferredEffect reply) implements DeferredEffect {
        @Override
        public void release() {
            reply.release();
        }

        @Override
        public void refuse(String reason, Throwable cause) {
            ask.complete(RequestStatus.PENDING);
        }

        @Override
        public boolean isReply() {
            return true;
        }
    }

    private DeferredEffect deadLetter(Answer answer, String reason) {
        var content = answer.failure() == null
                ? Objects.requireNonNullElse(answer.reply(), "an acknowledgement")
                : answer.failure();
        return activation.deadLetter(activation.path, content, "a reply that can't be stored: " + reason);
    }

    // ---- replies in their stored and sent forms

    StoredReply encode(Answer answer, String key, Fingerprint message) {
        var codecs = activation.type().codecs();
        StoredReply.Encoder encoder = activation.host.persistence().state()::encode;
        var failure = answer.failure();
        if (failure != null) {
            return key.startsWith(RequestTable.CALL)
                    ? StoredReply.refused(RequestStatus.reasonOf(failure))
                    : StoredReply.refused(failure, codecs, encoder);
        } else if (answer.reply() instanceof RequestStatus status) {
            return StoredReply.none(status.text());
        }
        int number = numberOf(message);
        return number < 0
                ? StoredReply.none(activation.path + " no longer accepts " + message.type())
                : StoredReply.done(answer.reply(), codecs, number, encoder);
    }

    private Answer decode(Request known) {
        var reply = known.reply();
        var codecs = activation.type().codecs();
        var surroundings = activation.host.surroundings();
        return switch (reply.state()) {
            case DONE -> new Answer(reply.reply(codecs, numberOf(known.message()), surroundings), null);
            case REFUSED ->
                known.prefix().equals(RequestTable.CALL)
                        ? new Answer(new RequestStatus(RequestStatus.Kind.REFUSED, reply.reason()), null)
                        : new Answer(null, reply.exception(codecs, surroundings));
            case PENDING, NO_REPLY -> new Answer(new RequestStatus(RequestStatus.Kind.NO_REPLY, reply.reason()), null);
        };
    }

    private DeferredEffect replyEffect(Ask ask, Answer answer) {
        var failure = answer.failure();
        if (failure == null) {
            return ask.replyEffect(answer.reply());
        }
        ask.reportRefusal(failure);
        if (ask instanceof DeliveredMessage) {
            return ask.replyEffect(new RequestStatus(RequestStatus.Kind.REFUSED, RequestStatus.reasonOf(failure)));
        }
        var text = activation.path + " answered " + Descriptions.name(ask.message()) + " with a failure: "
                + Descriptions.describe(failure);
        return new RefusalReply(ask, text, failure);
    }

    RequestStatus noReply(Object message, String reason) {
        var text = activation.path + " has no reply to " + Descriptions.name(message) + ": " + reason;
        return new RequestStatus(RequestStatus.Kind.NO_REPLY, text);
    }

    void whenDurable(DeferredEffect effect) {
        activation.host.persistence().effects().whenDurable(effect);
    }

    private int numberOf(Object message) {
        return activation.type().messages().indexOf(message.getClass());
    }

    private int numberOf(Fingerprint message) {
        return MessageCodecs.numberOfStored(activation.type(), message.type());
    }

    // ---- retention

    private int limitOf(String prefix) {
        return prefix.equals(RequestTable.ID) ? activation.type().retainedRequests() : MAX_OTHER_ENTRIES;
    }

    /** Whether an id that was answered within this many milliseconds may have been evicted by newer ones. */
    private boolean mayHaveEvicted(long millis) {
        return millis > 0 && table.oldestIdExpiryIfFull(limitOf(RequestTable.ID)) >= retentionEndMillis() - millis;
    }

    /** Whether the ref has been retrying for about as long as an id is kept. */
    private boolean mayHaveExpired(RequestMessage retry) {
        long retentionMillis = activation.type().requestRetention().toMillis();
        long ageMillis = retry.tag.number() - TimeUnit.NANOSECONDS.toMillis(retry.ask.nanosLeft());
        // The age of a remote attempt excludes its time in transit, hence the margin.
        return retry.tag.number() >= retentionMillis && ageMillis >= retentionMillis / 2;
    }

    long expiryOf(RequestTag tag) {
        return switch (tag.kind()) {
            case ID -> retentionEndMillis();
            case SOURCE -> WakeTime.NEVER;
            default -> activation.wallMillis() + Math.clamp(tag.number(), 0, CallSender.MAX_TIMEOUT_MILLIS);
        };
    }

    private long retentionEndMillis() {
        return activation.wallMillis() + activation.type().requestRetention().toMillis();
    }

    void removeExpired() {
        if (table.removeExpired(activation.wallMillis())) {
            activation.commit();
        }
        scheduleExpiry();
    }

    /** Waits at least as long as a poll, so that a steady stream of expiries shares journal entries. */
    private void scheduleExpiry() {
        long next = table.nextExpiryMillis();
        if (next != WakeTime.NEVER) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(next - activation.wallMillis());
            expiry.setWithin(Math.clamp(nanos, POLL_NANOS, TimeUnit.HOURS.toNanos(1)));
        }
    }

    // ---- lifecycle

    private void poll() {
        releaseWaiting();
        for (var each : List.copyOf(stashed.values())) {
            if (each.isExpired()) {
                stashed.remove(StashKey.of(each));
                askAgain(each.ask);
            }
        }
        if (!stashed.isEmpty()) {
            poll.setWithin(POLL_NANOS);
        }
    }

    /** Tells all attempts in memory to ask again, because the instance or the activation has ended. */
    void releaseAll() {
        releaseWaiting();
        stashed.values().forEach(each -> askAgain(each.ask));
        stashed.clear();
    }

    private void releaseWaiting() {
        waiting.values().forEach(attempts -> attempts.forEach(each -> each.complete(RequestStatus.PENDING)));
        waiting.clear();
    }

    /** Releases an attempt whose request is not stored. For a call, a status would confirm its delivery. */
    private static void askAgain(Ask ask) {
        if (ask instanceof DeliveredMessage call) {
            call.rejectAsAbandoned();
        } else {
            ask.complete(RequestStatus.PENDING);
        }
    }

    /** Ends the pending requests, and lets the marks of sources expire, as part of the deleting handler's change. */
    void deleted() {
        for (var each : table.all()) {
            long expiryMillis = each.expiresMillis() == WakeTime.NEVER ? retentionEndMillis() : each.expiresMillis();
            if (each.reply().isPending()) {
                var text = activation.path + " deleted its state before it replied";
                resolve(each, new Answer(new RequestStatus(RequestStatus.Kind.NO_REPLY, text), null), expiryMillis);
            } else if (expiryMillis != each.expiresMillis()) {
                table.put(each.answered(each.reply(), expiryMillis), MAX_OTHER_ENTRIES);
            }
        }
    }
}
