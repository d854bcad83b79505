package dev.casty.runtime.effects;

import dev.casty.NoReplyException;
import dev.casty.Result;
import dev.casty.SystemEvent;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.ask.DeliveredMessage;
import dev.casty.runtime.durable.parts.CallTable;
import dev.casty.runtime.durable.parts.CallTable.Call;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.runtime.effects.FailureTracker.Subject;
import dev.casty.runtime.host.ActorEndpoint;
import dev.casty.runtime.host.CallResult;
import dev.casty.runtime.host.DeferredEffect;
import dev.casty.runtime.host.DeliveryPosition;
import dev.casty.runtime.host.RequestStatus;
import dev.casty.runtime.host.RequestTag;
import dev.casty.runtime.retry.RetryPolicy;
import dev.casty.runtime.telemetry.EffectCounters.Count;
import dev.casty.runtime.telemetry.ObservedMessage;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.MessageCodecs;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.MessageInfo;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Takes each call of a durable actor to exactly one result. Confined to the actor's thread.
 *
 * <p>A call is an entry in the outbox and one in the {@link CallTable}. The outbox entry is sent like any delivery, and
 * its confirmation usually brings the outcome. If the receiver has deferred its reply, this class asks for it separately,
 * so that the channel keeps flowing.
 *
 * <p>At the deadline the outcome becomes unknown, but the outbox entry keeps its place and is sent as a withdrawal. Later
 * messages thus follow only once the receiver has ruled out handling a delayed copy of the call.
 */
final class CallSender {
    /** About a century, which keeps deadlines in nanoseconds comparable. */
    static final long MAX_TIMEOUT_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final EffectContext activation;
    private final CallTable table;
    private final Consumer<String> withdraw;
    private final Map<String, OpenCall> open = new LinkedHashMap<>();

    /** The calls with an outcome that is not queued: its handler is backing off, or the actor can't handle it now. */
    private final Set<OpenCall> waiting = new LinkedHashSet<>();

    /** The calls whose result the current instance has in its queue or its stash. */
    private final Set<OpenCall> offered = new LinkedHashSet<>();

    /** The calls of an earlier activation, until background work may start. */
    private List<OpenCall> recovered;

    /** {@code withdraw} receives the delivery id of each call whose deadline has passed. */
    CallSender(EffectContext activation, Consumer<String> withdraw) {
        this.activation = activation;
        this.withdraw = withdraw;
        table = activation.parts.calls();
        long now = activation.wallMillis();
        recovered = table.all().stream()
                .map(each -> new OpenCall(each.id(), Math.clamp(each.deadlineMillis() - now, 0, each.timeoutMillis())))
                .toList();
        recovered.forEach(each -> open.put(each.id, each));
    }

    /** Returns a timeout in milliseconds, rounded up. */
    static long millisOf(Duration timeout) {
        if (!Objects.requireNonNull(timeout, "timeout").isPositive()) {
            throw new IllegalArgumentException("a call's timeout must be positive, but was " + timeout);
        }
        return Math.min(TimeUnit.MILLISECONDS.convert(timeout.minusNanos(1)), MAX_TIMEOUT_MILLIS - 1) + 1;
    }

    /** Adds a call to the running handler's change, whose outbox entry has just been added. */
    void add(OutboxEntry entry, StoredMessage message, Object content, long timeoutMillis) {
        var sequence = entry.sequence();
        long deadlineMillis = activation.wallMillis() + timeoutMillis;
        table.add(new Call(
                sequence.id(),
                entry.number(),
                sequence.receiver(),
                message,
                deadlineMillis,
                timeoutMillis,
                false,
                StoredReply.PENDING));
        var call = new OpenCall(entry.id(), timeoutMillis);
        call.content = content;
        open.put(call.id, call);
        call.deadline.setWithin(call.nanosLeft());
        activation.hold(new DeferredEffect() {
            @Override
            public void release() {}

            @Override
            public void refuse(String reason, Throwable cause) {
                if (entry.isRolledBack()) {
                    call.close();
                }
            }

            @Override
            public boolean mayReleaseOnAnyThread() {
                return true;
            }
        });
    }

    /** Returns the tag for an attempt of a call's outbox entry. */
    RequestTag tagOf(OutboxEntry entry) {
        var call = open.get(entry.id());
        long nanosLeft = call == null || !call.isPending() ? 0 : call.nanosLeft();
        return nanosLeft <= 0 ? RequestTag.WITHDRAWAL : RequestTag.call(TimeUnit.NANOSECONDS.toMillis(nanosLeft) + 1);
    }

    /** Takes the outcome from an attempt of a call's outbox entry, and returns what the attempt means for its channel. */
    DeliveryAttempt.Result attemptEnded(DeliveryAttempt attempt, DeliveryAttempt.Result result) {
        var failure = result.failure();
        var reply = result.reply();
        if (failure instanceof NoReplyException) {
            reply = new RequestStatus(RequestStatus.Kind.NO_REPLY, "");
        } else if (failure != null && result.isPermanent() && !attempt.destination.channel.isPipelined()) {
            // A durable receiver refuses with a status instead, once the refusal is committed.
            var cause = Objects.requireNonNullElse(failure.getCause(), failure);
            reply = new RequestStatus(RequestStatus.Kind.REFUSED, RequestStatus.reasonOf(cause));
        } else if (failure != null) {
            return new DeliveryAttempt.Result(null, failure, false);
        }
        var call = open.get(attempt.delivery.entry.id());
        if (call != null) {
            call.answered(reply, attempt.destination.type, attempt.delivery.content);
        }
        return new DeliveryAttempt.Result(null, null, false);
    }

    /** Resumes the stored calls, and offers the results that are waiting. */
    void resume() {
        var calls = recovered;
        if (!calls.isEmpty() && activation.system.wakeControl().isOpen()) {
            recovered = List.of();
            var undelivered = activation.parts.outbox().sequences().stream()
                    .flatMap(each -> each.pending().stream())
                    .map(OutboxEntry::id)
                    .collect(Collectors.toSet());
            calls.forEach(each -> each.resume(undelivered.contains(each.id)));
        }
        if (!waiting.isEmpty()) {
            List.copyOf(waiting).forEach(OpenCall::offer);
        }
    }

    /** Continues a call that an operator has ended, or forgets one whose result an operator has dropped. */
    void repaired(String id) {
        var call = Objects.requireNonNull(open.get(id), id);
        if (table.get(id) == null) {
            call.close();
        } else {
            call.resolve(call.stored().reply());
            withdraw.accept(id);
        }
    }

    /** A restart has discarded the queued and stashed results. */
    void restarted() {
        waiting.addAll(offered);
        offered.clear();
    }

    /** A call's receiver and message, as decoded from the state. */
    private record Decoded(GeneratedRef receiver, Object message) {
        ActorType<?, ?> type() {
            return receiver.actorType();
        }
    }

    /** The in-memory state of a call whose result has yet to be handled. */
    private final class OpenCall {
        final String id;
        final ActivationTimer deadline = new ActivationTimer(activation, this::expire);
        private final ActivationTimer retry = new ActivationTimer(activation, this::retry);
        private final long deadlineNanos;
        private @Nullable DeliveredMessage inquiry;
        private long backoffNanos = MIN_BACKOFF_NANOS;

        /** The content of the call's last attempt, whose trace the result continues. */
        private @Nullable Object content;

        /** Known once the receiver has answered, which saves decoding its address for the result. */
        private @Nullable ActorType<?, ?> receiverType;

        OpenCall(String id, long millisLeft) {
            this.id = id;
            deadlineNanos = activation.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisLeft);
        }

        long nanosLeft() {
            return deadlineNanos - activation.nanoTime();
        }

        private Call stored() {
            return Objects.requireNonNull(table.get(id), "call");
        }

        boolean isPending() {
            var call = table.get(id);
            return call != null && call.reply().isPending();
        }

        void resume(boolean isUndelivered) {
            if (isPending()) {
                deadline.setWithin(nanosLeft());
                if (!isUndelivered) {
                    inquire();
                }
            } else if (table.get(id) != null) {
                offer();
            }
        }

        private Decoded decode() {
            var surroundings = activation.host.surroundings();
            var address = new Unpacker(Unpooled.wrappedBuffer(stored().receiver()), surroundings);
            var receiver = GeneratedRef.of(Addresses.of(surroundings).unpackAnyActor(address));
            return new Decoded(receiver, stored().message().decode(receiver.actorType(), surroundings));
        }

        private void retry() {
            if (isPending()) {
                inquire();
            } else if (waiting.contains(this)) {
                offer();
            }
        }

        // ---- the outcome

        void answered(@Nullable Object reply, ActorType<?, ?> receiver, @Nullable Object sent) {
            if (!isPending()) {
                return;
            }
            content = sent;
            receiverType = receiver;
            if (!(reply instanceof RequestStatus status)) {
                resolve(encode(reply, receiver));
            } else if (status.kind() == RequestStatus.Kind.PENDING) {
                inquire();
            } else if (status.kind() == RequestStatus.Kind.REFUSED) {
                resolve(StoredReply.refused(status.text()));
            } else {
                resolve(StoredReply.none(status.text()));
            }
        }

        private StoredReply encode(@Nullable Object reply, ActorType<?, ?> receiver) {
            try {
                int number = MessageCodecs.numberOfStored(
                        receiver, stored().message().type());
                return StoredReply.done(
                        reply,
                        receiver.codecs(),
                        number,
                        activation.host.persistence().state()::encode);
            } catch (RuntimeException e) { // from a codec
                var event = new SystemEvent.HookFailed(activation.path, "storing the reply to a call", e);
                activation.system.events().publish(event, activation.type().actorClass());
                return StoredReply.none("the reply is not serializable");
            }
        }

        /** Asks for a deferred reply. The receiver answers when it has one, or else after a few seconds. */
        private void inquire() {
            if (inquiry != null || nanosLeft() <= 0) {
                return;
            }
            Decoded call;
            try {
                call = decode();
            } catch (RuntimeException undecodable) {
                return; // reported with the result
            }
            var position = new DeliveryPosition(stored().sequence(), stored().number(), 0, activation.generation);
            var message = new DeliveredMessage(
                    call.message(),
                    (ActorEndpoint) call.receiver().target(),
                    position,
                    activation.system.events(),
                    (any, reply, failure) -> activation.runInTurn(() -> inquiryEnded(call, reply, failure)));
            inquiry = message;
            message.withTag(RequestTag.INQUIRY).transmit();
        }

        private void inquiryEnded(Decoded call, @Nullable Object reply, @Nullable Throwable failure) {
            inquiry = null;
            if (failure == null && !RequestStatus.PENDING.equals(reply)) {
                answered(reply, call.type(), content);
            } else if (isPending()) {
                backoffNanos = failure == null ? MIN_BACKOFF_NANOS : Math.min(2 * backoffNanos, MAX_BACKOFF_NANOS);
                retry.setWithin(backoffNanos);
            }
        }

        private void expire() {
            if (isPending()) {
                resolve(StoredReply.none("the deadline has passed"));
                withdraw.accept(id);
            }
        }

        private void resolve(StoredReply outcome) {
            table.resolve(stored(), outcome);
            activation.count(
                    switch (outcome.state()) {
                        case DONE -> Count.CALLS_DONE;
                        case REFUSED -> Count.CALLS_REFUSED;
                        case PENDING, NO_REPLY -> Count.CALLS_UNKNOWN;
                    });
            deadline.cancel();
            retry.cancel();
            offer();
        }

        // ---- the result

        private Subject subject() {
            return new Subject(
                    id + " result",
                    activation.path,
                    "the result of " + stored().message().simpleName());
        }

        void offer() {
            waiting.add(this);
            long wait = activation.failures.isEmpty()
                    ? 0
                    : activation.failures.waitNanos(subject().key());
            if (wait > 0) {
                retry.setWithin(wait);
            } else if (stored().isOrphan()) {
                discard();
            } else if (activation.canHandle()) {
                try {
                    activation.host.enqueueFirst(new ResultMessage(this, decodeResult()));
                    waiting.remove(this);
                    offered.add(this);
                } catch (RuntimeException e) { // from a codec, or from the constructor of the message
                    failed(e);
                }
            }
        }

        private Object decodeResult() {
            var type = receiverType == null ? decode().type() : receiverType;
            var sent = stored().message().decode(type, activation.host.surroundings());
            var outcome = stored().reply();
            int number = type.messages().indexOf(sent.getClass());
            Result<?> result = switch (outcome.state()) {
                case DONE ->
                    new Result.Done<@Nullable Object>(
                            outcome.reply(type.codecs(), number, activation.host.surroundings()));
                case REFUSED -> new Result.Refused<>(outcome.reason());
                case PENDING, NO_REPLY -> new Result.Unknown<>();
            };
            var message = new CallResult(
                    type.standsFor().actorClass(), type.messages().classOf(number), sent, result);
            return content == null
                    ? activation.host.observe(MessageInfo.Kind.MESSAGE, message)
                    : ObservedMessage.followUp(
                            content, (ActorInfo) activation.host.self().target(), message);
        }

        private void discard() {
            var reason = "the result of the call " + id + ", whose incarnation has been deleted";
            var report =
                    activation.deadLetter(activation.path, stored().message().type(), reason);
            table.remove(id);
            close();
            activation.commit(report);
        }

        /** A result is retried without a limit, because dropping it would abandon whatever the call is a step of. */
        void failed(Throwable cause) {
            offered.remove(this);
            waiting.add(this);
            var attempts = activation.failures.failed(subject(), RetryPolicy.EXTERNAL, false, cause);
            retry.setWithin(attempts.waitNanos(activation.nanoTime()));
        }

        void close() {
            deadline.cancel();
            retry.cancel();
            if (inquiry != null) {
                inquiry.withdraw();
            }
            open.remove(id, this);
            waiting.remove(this);
            offered.remove(this);
            if (!activation.failures.isEmpty()) {
                activation.failures.clear(id + " result");
            }
        }
    }

    /** A result on its way through its handler. If it is stashed, it simply stays in the table. */
    private final class ResultMessage extends EffectMessage {
        private final OpenCall call;

        ResultMessage(OpenCall call, Object content) {
            super(content);
            this.call = call;
        }

        @Override
        public boolean begin() {
            return activation.isCurrent() && offered.contains(call);
        }

        @Override
        public void complete(@Nullable Object result) {
            table.remove(call.id);
        }

        @Override
        public EffectMessage stash() {
            return this;
        }

        @Override
        public void afterCommit() {
            if (table.get(call.id) == null) {
                call.close();
            }
        }

        @Override
        public void failed(Throwable cause) {
            if (activation.isCurrent()) {
                call.failed(cause);
            }
        }
    }
}
