package dev.casty.runtime.durable.effects.outbox;

import dev.casty.NoReplyException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.parts.CallTable;
import dev.casty.runtime.durable.parts.CallTable.Call;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.parts.StoredReply;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Takes each call of a durable actor to exactly one result. Confined to the actor's thread.
 *
 * <p>A call is an entry in the outbox and one in the {@link CallTable}. The outbox entry is sent like any delivery, and
 * its confirmation usually brings the outcome. If the receiver defers its reply, the channel keeps flowing, and the
 * {@link OpenCall} fetches the reply later. A {@link PendingResult} takes the outcome to its handler, and
 * {@link ReplyReleases} tells the receivers that they are committed.
 *
 * <p>At the deadline the outcome becomes unknown, but the outbox entry keeps its place and is sent as a withdrawal.
 * Later messages thus follow only once the receiver has ruled out handling a delayed copy of the call.
 */
public final class CallSender {
    /** About a century, which keeps deadlines in nanoseconds comparable. */
    public static final long MAX_TIMEOUT_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    /** The timeout of a call without a deadline. */
    public static final long NO_TIMEOUT = Long.MAX_VALUE;

    /** The limit of the calls that wait for a reply or a handler. The outbox's backpressure limits those in transit. */
    private static final long MAX_WAITING_BYTES = 64 << 20;

    final Activation activation;
    final CallTable table;
    final ReplyReleases releases;
    final PromisedDeadlines deadlines;
    final CallEvidence evidence;

    /** Receives the delivery id of each call that has ended without an answer. */
    final Consumer<String> withdraw;

    /** The calls that are asking their receivers for a reply. */
    final Set<OpenCall> inquiring = new HashSet<>();

    private final SequencedMap<String, OpenCall> open = new LinkedHashMap<>();

    /** The calls of an earlier activation, until background work may start. */
    private List<OpenCall> recovered;

    /** This actor's address as receivers store it; null until first used. */
    private @Nullable String address;

    CallSender(Activation activation, Consumer<String> withdraw) {
        this.activation = activation;
        this.withdraw = withdraw;
        table = activation.parts.calls();

        releases = new ReplyReleases(activation);
        evidence = new CallEvidence(activation);
        deadlines = new PromisedDeadlines(activation, open.values());
        recovered = table.all().stream().map(each -> new OpenCall(this, each)).toList();
        recovered.forEach(each -> open.put(each.id, each));
    }

    /** Returns a timeout in milliseconds, rounded up. */
    public static long millisOf(Duration timeout) {
        if (!Objects.requireNonNull(timeout, "timeout").isPositive()) {
            throw new IllegalArgumentException("a call's timeout must be positive, but was " + timeout);
        }
        return Math.min(TimeUnit.MILLISECONDS.convert(timeout.minusNanos(1)), MAX_TIMEOUT_MILLIS - 1) + 1;
    }

    /** Whether the actor may be passivated, because its calls only wait for replies that will be announced. */
    boolean isIdle() {
        return !table.hasActiveCalls() && inquiring.isEmpty() && releases.isIdle();
    }

    public void requireCapacity() {
        if (table.waitingBytes() >= MAX_WAITING_BYTES) {
            throw new IllegalStateException(activation.path + " can't make another call: those that wait for a deferred"
                    + " reply or for their result handler must take less than " + MAX_WAITING_BYTES
                    + " bytes, but take " + table.waitingBytes()
                    + ". Spread the calls over more actors, or make their messages smaller");
        }
    }

    /** Adds a call to the running handler's change, whose outbox entry has just been added. */
    void add(OutboxEntry entry, StoredMessage message, Object content, long timeoutMillis) {
        var sequence = entry.sequence();
        long now = activation.wallMillis();
        long deadlineMillis = timeoutMillis == NO_TIMEOUT ? WakeTime.NEVER : now + timeoutMillis;
        var stored = new Call(
                sequence.id(),
                entry.number(),
                sequence.receiver(),
                message,
                deadlineMillis,
                deadlineMillis - now,
                false,
                StoredReply.PENDING);
        table.add(stored);
        var call = new OpenCall(this, stored);
        open.put(call.id, call);
        call.start(content);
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

    /** Returns the delivery id of the call that was added last. */
    public String latestId() {
        return open.lastEntry().getKey();
    }

    void closed(OpenCall call) {
        open.remove(call.id, call);
    }

    /** Returns the tag for an attempt of a call's outbox entry. */
    RequestTag tagOf(OutboxEntry entry, ActorEndpoint receiver) {
        var call = open.get(entry.id());
        if (call == null || isWithdrawn(entry)) {
            return RequestTag.WITHDRAWAL;
        } else if (!call.hasDeadline) {
            return new RequestTag(RequestTag.Kind.CALL_WITHOUT_DEADLINE, nameFor(receiver), 0);
        }
        long millisLeft = TimeUnit.NANOSECONDS.toMillis(call.nanosLeft()) + 1;
        return new RequestTag(RequestTag.Kind.CALL, nameFor(receiver), millisLeft);
    }

    boolean isWithdrawn(OutboxEntry entry) {
        var call = open.get(entry.id());
        return call == null || !call.isPending() || (call.hasDeadline && call.nanosLeft() <= 0);
    }

    /** Whether a call is pending that only an answer can end. */
    boolean waitsForever(OutboxEntry entry) {
        var call = open.get(entry.id());
        return call != null && call.isPending() && !call.hasDeadline;
    }

    /** Returns this actor's address if a receiver can always reactivate it there, and otherwise says that it polls. */
    String nameFor(ActorEndpoint receiver) {
        if (address == null) {
            address = canBeReactivated() ? encodeAddress() : RequestTag.POLLING_CALLER;
        }
        boolean isInProcess = receiver instanceof HostedActor || receiver instanceof HostedPath;
        // A local address means nothing to a receiver that is on another node, or may move to one.
        return !isLocal() || (isInProcess && receiver.path().startsWith("/")) ? address : RequestTag.POLLING_CALLER;
    }

    private boolean isLocal() {
        return activation.path.startsWith("/");
    }

    /** A child depends on its parent. A clustered state that has no single owner may be out of reach, or outdated. */
    private boolean canBeReactivated() {
        var persistence = activation.persistence;
        return activation.path.indexOf('/') == activation.path.lastIndexOf('/')
                && ((ActorEndpoint) activation.host.self().target()).hasLastingPath()
                && persistence.wakesActors()
                && (isLocal() || persistence.ownership().isCoordinated());
    }

    private String encodeAddress() {
        return Base64.getEncoder().encodeToString(activation.encodeAddress(activation.host.self()));
    }

    /**
     * Takes the outcome from an attempt of a call's outbox entry, and returns what the attempt means for its channel.
     */
    AttemptOutcome attemptEnded(DeliveryAttempt attempt, AttemptOutcome result) {
        var failure = result.cause();
        var reply = result instanceof AttemptOutcome.Handled handled ? handled.reply() : null;
        boolean isDurable = attempt.destination.channel.isPipelined();
        if (isDurable) {
            releases.attemptEnded(attempt.delivery.entry.sequence(), attempt.destination, result);
        }
        var call = open.get(attempt.delivery.entry.id());
        if (call != null && call.needsCertainty() && failure != null && !(failure instanceof NoReplyException)) {
            boolean isPermanent = result instanceof AttemptOutcome.Failed failed && failed.isPermanent();
            evidence.attemptFailed(call.id, failure, isPermanent, isDurable);
        }
        if (failure instanceof NoReplyException) {
            reply = new RequestStatus(RequestStatus.Kind.NO_REPLY, "");
        } else if (result instanceof AttemptOutcome.Failed(var thrown, var isPermanent) && isPermanent && !isDurable) {
            // A durable receiver refuses with a status instead, once the refusal is committed.
            var cause = Objects.requireNonNullElse(thrown.getCause(), thrown);

            reply = RequestStatus.refused(Objects.requireNonNullElse(OutcomeCodec.decodeRefusal(thrown), cause));
        } else if (failure != null) {
            return result instanceof AttemptOutcome.Failed ? new AttemptOutcome.Failed(failure, false) : result;
        }
        if (call != null) {
            call.confirmed(reply, attempt.destination.type, attempt.delivery.content);
        }
        return AttemptOutcome.Handled.ACKNOWLEDGED;
    }

    /** Called if the receiver of a call has stopped for good. */
    void undeliverable(OutboxEntry entry) {
        var call = open.get(entry.id());
        if (call != null) {
            call.undeliverable();
        }
    }

    /**
     * Withdraws the calls of a saga's step that their receivers have yet to confirm, as part of the running handler's change.
     *
     * @param mustBeCertain whether to leave out the calls whose result would be unknown, so that they are retried instead
     */
    public void withdrawStepCalls(boolean mustBeCertain) {
        for (var call : open.values()) {
            if (call.isPending()
                    && call.needsCertainty()
                    && call.isUndelivered()
                    && (!mustBeCertain || isCertainIfWithdrawn(call))) {
                table.abandon(call.stored(), OutcomeCodec.ABANDONED);
                activation.hold(DeferredEffect.of(() -> activation.runBetweenMessages(() -> givenUp(call.id))));
            }
        }
    }

    /** A parked call is withdrawn in any case, because it wouldn't be retried. */
    private boolean isCertainIfWithdrawn(OpenCall call) {
        return call.hasDurableReceiver()
                && (!evidence.doubtsWithdrawal(call.stored()) || activation.failures.ifParked(call.id) != null);
    }

    /** The receiver may have answered while the withdrawal was being committed. */
    private void givenUp(String id) {
        var call = table.get(id);
        if (call != null && OutcomeCodec.isAbandoned(call.reply().reason())) {
            repaired(id);
        }
    }

    /** Answers a receiver's announcement of a deferred reply. */
    public void announced(DeliveredMessage delivered, CallSignal signal) {
        var call = open.get(signal.id());
        if (call != null && call.isPending()) {
            call.inquire();
            delivered.complete(false);
        } else {
            table.writeSoon();
            activation.write(delivered.replyEffect(true));
        }
    }

    /** Resumes the stored calls. */
    void resume() {
        var calls = recovered;
        if (!calls.isEmpty() && activation.runsBackgroundWork()) {
            recovered = List.of();
            var undelivered = activation.parts.outbox().sequences().stream()
                    .flatMap(each -> each.pending().stream())
                    .collect(Collectors.toMap(OutboxEntry::id, each -> each, (first, second) -> first));
            calls.forEach(each -> each.resume(undelivered.get(each.id)));
        }
        if (recovered.isEmpty()) {
            deadlines.runIfDue();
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

    /** Sets the wake time for an actor that is being passivated. */
    public void beforePassivation() {
        if (recovered.isEmpty()) {
            deadlines.beforePassivation();
        }
    }
}
