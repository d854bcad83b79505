package dev.casty.runtime.durable.effects;

import dev.casty.ActorFailedException;
import dev.casty.MailboxFullException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.ask.LoadShedder;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.EffectCounters.Count;
import dev.casty.runtime.actor.turn.RequestOutcome;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.effects.context.StashedEffects;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.Fingerprint;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import dev.casty.runtime.durable.parts.StoredReply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles each {@code once} request and each call to a durable actor at most once, and repeats the stored reply to
 * every later attempt. A request is recognized by its entry in the {@link RequestTable}, or among the {@link RequestIds}. A call is recognized by its
 * channel's mark, so forgetting its reply early only makes its result unknown. Confined to the actor's thread unless
 * noted.
 *
 * <p>A caller that has sent its address is told of a deferred reply by the {@link ReplyAnnouncer}. Any other attempt
 * whose reply is pending waits here, in memory. It is told to ask again after a while and whenever the instance ends,
 * so no caller depends on this activation.
 */
final class RequestReceiver {
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(10);

    final RequestIds ids;
    final RequestExpiry expiry;
    final ReplyAnnouncer announcer;

    private final Activation activation;
    private final StashedEffects stashedDeliveries;
    private final RequestTable table;
    private final OnceAdmission once;
    private final ActivationTimer poll;
    private final WaitingAttempts waiting = new WaitingAttempts();
    private final StashedRequests stashed = new StashedRequests();

    /** The stamps of the requests whose handlers have returned a stage that is still running. */
    private final Set<Long> runningStages = new HashSet<>();

    /** The handles of this activation that may be unanswered. */
    final Deque<StoredReplyTo> handles = new ArrayDeque<>(0);

    private @Nullable RequestMessage current;

    RequestReceiver(Activation activation, StashedEffects stashedDeliveries) {
        this.activation = activation;
        this.stashedDeliveries = stashedDeliveries;
        table = activation.parts.requests();
        poll = new ActivationTimer(activation, this::poll);
        ids = new RequestIds(activation);
        expiry = new RequestExpiry(activation, ids);
        announcer = new ReplyAnnouncer(activation);
        once = new OnceAdmission(activation, this);
    }

    /** Whether the actor may be passivated. */
    boolean isIdle() {
        return waiting.isEmpty() && runningStages.isEmpty() && !table.calls().hasUnannounced();
    }

    boolean hasWaitingAttempts() {
        return !waiting.isEmpty();
    }

    boolean hasRunningStages() {
        return !runningStages.isEmpty();
    }

    /** Whether a pending reply would be lost with this activation, because a callback has its only handle. */
    boolean owesReplyFromMemory() {
        return mayOweReplyFromMemory() && handles.stream().anyMatch(each -> !each.wasWritten() && isNeeded(each));
    }

    /** Includes the handles that have been serialized, because a callback may have them too. */
    boolean mayOweReplyFromMemory() {
        while (!handles.isEmpty() && !isNeeded(handles.getFirst())) {
            handles.removeFirst();
        }
        return !handles.isEmpty();
    }

    private boolean isNeeded(StoredReplyTo handle) {
        return table.pending(handle) != null;
    }

    /** Each new handle pays for checking two older ones, so that the finished ones don't pile up. */
    void handedOut(StoredReplyTo handle) {
        for (int checked = 0; checked < 2 && !handles.isEmpty(); checked++) {
            var oldest = handles.removeFirst();
            if (isNeeded(oldest) || (current != null && oldest.key().equals(current.key))) {
                handles.addLast(oldest);
            }
        }
        handles.addLast(handle);
    }

    // ---- arrival

    /** Returns the message to handle, or null if the attempt needs no handler. */
    @Nullable
    RequestMessage receive(Ask ask) {
        if (ask instanceof RequestAttempt attempt && ask.message() instanceof CallSignal) {
            once.fence(attempt);
            return null;
        }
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
        var earlier = stashed.find(request);
        if (earlier == null || earlier.isExpired()) {
            return request;
        }
        askAgain(earlier.ask);
        earlier.ask = ask;
        return null;
    }

    private RequestMessage describe(Ask ask) {
        var tag = Objects.requireNonNull(ask.tag(), "tag");
        var codecs = activation.type().codecs();
        int number = numberOf(ask.message());
        if (ask instanceof DeliveredMessage call) {
            var key = RequestTable.CALL + call.delivery().id();
            var type = Fingerprint.ofType(codecs.stableName(number));
            return new RequestMessage(this, activation, ask, key, new Fingerprint.OfMessage(type, type, 0));
        }
        var key = (tag.kind() == RequestTag.Kind.ID ? RequestTable.ID : RequestTable.SOURCE) + tag.name();

        var fingerprint = Fingerprint.of(
                ask.message(), codecs, number, ask.isConverted(), activation.persistence.state()::encode);
        return new RequestMessage(this, activation, ask, key, fingerprint);
    }

    /** Whether the request is new. If not, its attempt has been answered or is waiting. */
    private boolean admits(RequestMessage request) {
        return request.ask instanceof DeliveredMessage call ? admitsCall(request, call) : once.admits(request);
    }

    private boolean admitsCall(RequestMessage request, DeliveredMessage call) {
        var kind = request.tag.kind();
        long last = activation.parts.marks().last(call.sequence());

        if (call.delivery().crossesGenerations(activation.generation())) {
            call.rejectAsOfOtherGeneration();
        } else if (kind == RequestTag.Kind.INQUIRY || call.number() <= last) {
            repeat(request, table.get(request.key));
        } else if (stashedDeliveries.isEarly(call, last)) {
            call.rejectAsEarly();
        } else if (kind == RequestTag.Kind.WITHDRAWAL || isTooLate(request, call)) {
            withdraw(request, call);
        } else if (table.calls()
                .hasCapacity(call.sequence(), !request.tag.name().isEmpty())) {
            return true;
        } else {
            call.fail(OutcomeCodec.unreleasedReplies(activation.path, call.message()));
        }
        return false;
    }

    /**
     * Only a new call gets here, so its withdrawal hides no earlier outcome. One that its handler has stashed is not shed, and a
     * dormant cell leaves the decision to the instance.
     */
    private boolean isTooLate(RequestMessage request, DeliveredMessage call) {
        return !request.wasStashed()
                && activation.host.status() != EffectHost.Status.DORMANT
                && LoadShedder.mayReject(activation.type())
                && activation.system.shedder.withdraws(call);
    }

    /** See {@link ActorEffects#isKnown}. */
    boolean isKnown(RequestAttempt attempt) {
        return once.find(attempt) != null;
    }

    /** Removes the replies that a caller has committed. */
    void release(CallSignal signal) {
        if (signal.kind() == CallSignal.Kind.RELEASE) {
            announcer.release(RequestTable.CALL + signal.id());
        } else {
            table.releaseUpTo(signal.sequence(), signal.number());
        }
    }

    private void withdraw(RequestMessage request, DeliveredMessage call) {
        if (activation.host.status() == EffectHost.Status.DORMANT && !activation.persistence.isStored()) {
            call.rejectAsAbandoned(); // bookkeeping must not create a state
        } else {
            activation.parts.marks().mark(call.sequence(), call.number());
            // Stored like a reply, because a repetition could not tell a withdrawn call from a forgotten one.
            var status = noReply(call.message(), OutcomeCodec.WITHDRAWN);
            var reply = StoredReply.none(status.text());
            long expiryMillis = expiry.ofWithdrawal();
            expiry.put(request.withEvidence(
                    new Request(request.key, RequestTable.IMMEDIATE, 0, expiryMillis, request.fingerprint(), reply)));
            new AskNotes(activation.parts, call.delivery().id()).clear();
            activation.writeRefusal(call.replyEffect(status));
        }
    }

    void repeat(RequestMessage request, @Nullable Request known) {
        if (known != null && known.hasAsked()) {
            request.madeRequest(() -> RequestOutcome.UNKNOWN);
        }
        if (known == null) {
            replyWithNone(request, "no reply is stored");
        } else if (RequestMessage.isOfStage(known.stamp()) && !runningStages.contains(known.stamp())) {
            replyWithNone(request, "it was handled, but its CompletionStage was lost");
        } else if (known.isDiscarded()) {
            replyWithNone(request, "it was handled, but its reply was discarded to limit the size of the state");
        } else if (known.reply().isPending()) {
            awaitAgain(request, known);
        } else {
            try {
                activation.whenDurable(Answer.of(known, activation).sendTo(request.ask));
            } catch (RuntimeException e) { // from a codec, or from the constructor of the reply
                fail(request.ask, "can't read its stored reply to", e);
            }
        }
    }

    /** Stores the caller's address if the pending call lacks it. */
    private void awaitAgain(RequestMessage request, Request pending) {
        var caller = request.callerFor(pending.stamp());
        if (caller.isEmpty() || caller.equals(pending.caller()) || RequestTag.isAddress(pending.caller())) {
            awaitReply(request, pending, activation::whenDurable);
        } else {
            table.setCaller(pending, caller);
            table.writeSoon();
            awaitReply(request, pending.withCaller(caller), activation::write);
        }
    }

    /** The delivery of a call is confirmed at once, so that the messages behind it proceed. */
    private void awaitReply(RequestMessage request, Request pending, Consumer<DeferredEffect> afterCommit) {
        var ask = request.ask;
        if (!request.isCall()) {
            ask.defer();
        }
        boolean polls = !request.isCall() || RequestTag.INQUIRY.equals(ask.tag());
        if (polls && waiting.add(pending.stamp(), ask, request.bytes())) {
            poll.setWithin(POLL_NANOS);
        } else {
            boolean promises = RequestTag.isAddress(request.callerFor(pending.stamp()));
            afterCommit.accept(ask.replyEffect(promises ? RequestStatus.PROMISED : RequestStatus.PENDING));
        }
    }

    void replyWithNone(RequestMessage request, String reason) {
        activation.whenDurable(request.ask.replyEffect(noReply(request.message(), reason)));
    }

    void rejectAsFull(Ask ask, String content) {
        var text =
                activation.path + " did not handle " + Descriptions.name(ask.message()) + ": it already has " + content;
        ask.fail(() -> new MailboxFullException(text));
    }

    void fail(Ask ask, String problem, RuntimeException cause) {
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
        if (request.tag.kind() == RequestTag.Kind.SOURCE) {
            once.advance(request, table.get(request.key));
        }
        store(entry);
        if (answer == null) {
            awaitReply(request, entry, activation::hold);
        } else {
            activation.hold(answer.sendTo(request.ask));
        }
        expiry.schedule();
    }

    /** A stashed request with the id of a new row has to ask again, because its lookup is outdated. */
    void store(Request request) {
        if (ids.add(request)) {
            stashed.take(request.key()).forEach(each -> askAgain(each.ask));
        } else {
            expiry.put(request);
        }
    }

    void failed(RequestMessage request, Throwable cause) {
        stashed.remove(request);
        once.failed(request, cause);
    }

    void stashed(RequestMessage request) {
        var replaced = stashed.add(request);
        if (replaced != null) {
            askAgain(replaced.ask);
        }
        poll.setWithin(POLL_NANOS);
    }

    /** Whether a request that was stashed is still to be handled. */
    boolean unstashed(RequestMessage request) {
        if (!stashed.remove(request)) {
            return false;
        }
        Boolean isNew = request.isExpired() ? null : activation.call(() -> admits(request));
        if (isNew == null) {
            askAgain(request.ask);
        }
        return isNew != null && isNew;
    }

    /** Returns the attempt of an unstashed request for another activation to receive, or null if its caller no longer waits. */
    @Nullable
    Ask takeBack(RequestMessage request) {
        if (request.isExpired() || !stashed.remove(request)) {
            return null;
        } else if (request.ask instanceof RequestAttempt attempt) {
            attempt.markUnstashed();
        }
        return request.ask;
    }

    // ---- later replies

    void stageBegan(long stamp) {
        runningStages.add(stamp);
    }

    /** Thread-safe. */
    void stageEnded(long stamp) {
        activation.runBetweenMessages(() -> runningStages.remove(stamp));
    }

    /** Outside the actor's handlers, a reply gets a journal entry of its own. Thread-safe. */
    void answerFromAnyThread(StoredReplyTo request, @Nullable Object reply, @Nullable Throwable failure) {
        var answer = new Answer(reply, failure);
        var holder = EffectHolder.current();
        if (holder != null && activation.host.isOnOwnThread() && activation.run(() -> answer(request, answer))) {
            return;
        }

        var effect =
                DeferredEffect.of(() -> activation.host.runBetweenMessages(true, () -> answerInTurn(request, answer)));
        if (holder == null) {
            effect.release();
        } else {
            holder.hold(effect);
        }
    }

    private void answerInTurn(StoredReplyTo request, Answer given) {
        var answer = request.hasLostChange() ? none("has no reply, because " + HeldReply.LOST_CHANGE) : given;
        boolean isStored = activation.run(() -> {
            try {
                answer(request, answer);
            } catch (RuntimeException e) { // from a codec
                answer(request, new Answer(null, e));
            }
            activation.write();
        });
        if (!isStored) {
            deadLetter(answer, "the activation that received the request has ended")
                    .release();
        }
    }

    /** Stores the reply to a pending request, as part of the current change. */
    void answer(StoredReplyTo request, Answer given) {
        var answer = given.marked(activation);
        if (current != null && current.accepts(request, answer)) {
            return;
        }
        var pending = table.pending(request);
        if (pending == null) {
            activation.hold(deadLetter(answer, "its request is answered, has expired, or went to another actor"));
            return;
        }
        resolve(pending, answer, expiry.ofAnswered(pending));
    }

    private void resolve(Request pending, Answer answer, long expiryMillis) {
        var answered = pending.answered(answer.encode(pending.isCall(), pending.message(), activation), expiryMillis);
        store(answered);
        for (var each : waiting.take(pending.stamp())) {
            activation.hold(new LaterReply(each, answer.sendTo(each)));
        }
        if (answered.isUnannounced()) {
            announcer.announceAfterCommit(answered.key());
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
                : DeclaredRefusal.unwrap(answer.failure());
        return activation.deadLetter(activation.path, content, "a reply that can't be stored: " + reason);
    }

    private Answer none(String reason) {
        return new Answer(new RequestStatus(RequestStatus.Kind.NO_REPLY, activation.path + " " + reason), null);
    }

    RequestStatus noReply(Object message, String reason) {
        var text = activation.path + " has no reply to " + Descriptions.name(message) + ": " + reason;
        return new RequestStatus(RequestStatus.Kind.NO_REPLY, text);
    }

    int numberOf(Object message) {
        return activation.type().messages().indexOf(message.getClass());
    }

    // ---- lifecycle

    private void poll() {
        waiting.releaseAll();
        for (var each : stashed.all()) {
            if (each.isExpired()) {
                stashed.remove(each);
                askAgain(each.ask);
            }
        }
        if (!stashed.isEmpty()) {
            poll.setWithin(POLL_NANOS);
        }
    }

    /** Tells all attempts in memory to ask again, because the instance or the activation has ended. */
    void releaseAll() {
        waiting.releaseAll();
        stashed.all().forEach(each -> askAgain(each.ask));
        stashed.clear();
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
            long expiryMillis = each.expiryAfterDeletion(expiry.retentionEndMillis());
            if (each.reply().isPending()) {
                resolve(each, none("deleted its state before it replied"), expiryMillis);
            } else if (expiryMillis != each.expiresMillis()) {
                store(each.answered(each.reply(), expiryMillis));
            }
        }
    }
}
