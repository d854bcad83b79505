package dev.casty.runtime.actor.ask;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.UnhandledMessageException;
import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.CurrentWay;
import dev.casty.runtime.actor.turn.RequestOutcome;
import dev.casty.runtime.actor.turn.Services;
import dev.casty.runtime.time.ExponentialBackoff;
import dev.casty.spi.OnceKey;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The caller's side of one {@code once} request. It stands in for the receiver of an ordinary ask, and sends attempts
 * until one has a final outcome or the ask times out. Only one attempt is in flight at a time.
 */
public final class RetryingRequest implements ActorEndpoint, RequestAttempt.Caller {
    private static final long MIN_BACKOFF_MILLIS = 10;
    private static final long MAX_BACKOFF_MILLIS = 500;

    /** The longest remaining time that an ask carries to another node, which derives the request's age from it. */
    private static final long MAX_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(Integer.MAX_VALUE);

    /** An estimate that covers a small message, its lookup and future, and the activation that it may cause. */
    private static final int PENDING_BYTES = 4 << 10;

    private final AskEnvironment system;
    private final ActorEndpoint receiver;
    private RequestTag tag;
    private final long timeoutMillis;
    private final long deadline;
    private final boolean isOfRetriedHandler = CurrentWay.get().isRetried();
    private final AtomicBoolean isReserved = new AtomicBoolean();

    /** Read by deadlock detection, on any thread. */
    private volatile @Nullable RequestAttempt latest;

    // Each attempt happens-before the next, so these need no lock.
    private @Nullable Ask ask;
    private final ExponentialBackoff backoff = ExponentialBackoff.ofMillis(MIN_BACKOFF_MILLIS, MAX_BACKOFF_MILLIS);
    private boolean mayHaveBeenProcessed;

    /** How long ago an earlier attempt of the calling handler made this request, or 0. */
    private long ageMillis;

    private @Nullable OriginMark mark;

    /** A separate object, so that remembering it doesn't keep the message in memory. */
    private final AtomicReference<RequestOutcome> outcome = new AtomicReference<>(RequestOutcome.UNKNOWN);

    public RetryingRequest(AskEnvironment system, ActorEndpoint receiver, OnceKey.Request request, Duration timeout) {
        this.system = system;
        this.receiver = receiver;
        var kind = request.number() < 0 ? RequestTag.Kind.ID : RequestTag.Kind.SOURCE;
        tag = new RequestTag(kind, request.name(), Math.max(0, request.number()));
        long nanos = Math.min(BlockingAsk.saturatedNanos(timeout), MAX_RETRY_NANOS);
        timeoutMillis = TimeUnit.NANOSECONDS.toMillis(nanos) + 1;
        deadline = system.clock().nanoTime() + nanos;
    }

    @Override
    public void deliver(Object element) {
        ask = (Ask) element;
        if (!mayBeShed() || reserve()) {
            attempt();
        } else {
            system.eventBus().publishShed(path(), receiver.actorClass(), ask().message());
            ask().fail(() -> OutcomeCodec.shed(path(), ask().message()));
        }
    }

    /** Shedding would leave a gap in an ordered source, or cost the handler behind the request one of its attempts. */
    private boolean mayBeShed() {
        return tag.kind() == RequestTag.Kind.ID
                && !isOfRetriedHandler
                && ask().origin() == null
                && LoadShedder.mayReject(receiver.knownType());
    }

    private boolean reserve() {
        if (!system.pendingRequests().reserve(List.of(path()), PENDING_BYTES)) {
            return false;
        }
        isReserved.set(true);
        ask().markReserved();
        if (ask().isDone()) {
            release(); // its timeout may have missed the mark
        }
        return true;
    }

    void release() {
        if (isReserved.getAndSet(false)) {
            system.pendingRequests().release(List.of(path()), PENDING_BYTES);
        }
    }

    public ActorEndpoint receiver() {
        return receiver;
    }

    /** Returns the id, or null for a number of an ordered source, which never expires. */
    public @Nullable String id() {
        return tag.kind() == RequestTag.Kind.ID ? tag.name() : null;
    }

    /** Replaces the id, after an operator has retried the refused request. Must precede the first attempt. */
    public void renew(String id) {
        tag = new RequestTag(tag.kind(), id, tag.number());
    }

    /** Makes the request fail if its id may have been forgotten within this time. Must precede the first attempt. */
    public void setAge(long millis) {
        ageMillis = millis;
    }

    /** Has the receiver store whether the request changes it. Must precede the first attempt. */
    public void mark(OriginMark origin) {
        mark = origin;
    }

    /** Returns a view of the outcome for any thread. */
    public Supplier<RequestOutcome> outcome() {
        return outcome::get;
    }

    /** Whether the receiver has handled the request, and will reply later. */
    boolean isDeferred() {
        var attempt = latest;
        return attempt != null && attempt.isDeferred();
    }

    private Ask ask() {
        return Objects.requireNonNull(ask, "ask");
    }

    @Override
    public @Nullable HostedActor actor() {
        return ask().caller();
    }

    private void attempt() {
        if (ask().isDone()) {
            return;
        }
        var content = ObservedMessage.followUp(ask().observed(), receiver, ask().message());
        var attempt = new RequestAttempt(content, receiver, nextTag(), system.eventBus(), this);
        if (mark != null) {
            attempt.mark(mark, system.clock());
        }
        latest = attempt;
        try {
            receiver.deliver(attempt);
        } catch (AskException rejected) {
            attempt.fail(() -> rejected);
        }
    }

    private RequestTag nextTag() {
        if ((mayHaveBeenProcessed || ageMillis > 0) && tag.kind() == RequestTag.Kind.ID) {
            // The timeout bounds the age of the earlier attempts, so the receiver can tell whether it would remember
            // them.
            return new RequestTag(tag.kind(), tag.name(), ageMillis + timeoutMillis);
        }
        return mayBeShed() ? new RequestTag(tag.kind(), tag.name(), -timeoutMillis) : tag;
    }

    @Override
    public long nanosLeft() {
        return ask().isDone() ? 0 : nanosToDeadline();
    }

    /** Ignores a canceled future, which doesn't recall its request. */
    long nanosToDeadline() {
        return deadline - system.clock().nanoTime();
    }

    @Override
    public void onOutcome(RequestAttempt attempt, @Nullable Object reply, @Nullable Throwable failure) {
        if (failure instanceof AskException why) {
            failed(why);
        } else if (!(reply instanceof RequestStatus status)) {
            outcome.set(RequestOutcome.DONE);
            ask().complete(reply); // a late reply is not lost, because the receiver has stored it
        } else if (status.kind() == RequestStatus.Kind.PENDING) {
            mayHaveBeenProcessed = true;
            retry();
        } else if (status.kind() == RequestStatus.Kind.CONFLICT) {
            ask().fail(() -> new RequestConflictException(status.text()));
        } else {
            var refusal = status.refusal();
            ask().fail(() ->
                    new NoReplyException(status.text(), refusal == null ? null : DeclaredRefusal.unwrap(refusal)));
        }
    }

    private void failed(AskException failure) {
        if (isTemporary(failure) && nanosLeft() > backoff.currentNanos()) {
            mayHaveBeenProcessed |= failure.mayHaveBeenProcessed();
            retry();
        } else if (mayHaveBeenProcessed && !failure.mayHaveBeenProcessed()) {
            var text = path() + " may have handled " + Descriptions.name(ask().message()) + ", and its retry failed: "
                    + failure.getMessage();
            ask().fail(() -> new ActorFailedException(text, failure));
        } else {
            outcome.set(outcomeOf(failure));
            // Normalizing runs the application's codecs, so it is left to the caller's thread.
            ask().fail(() -> system.normalizeFailure(receiver, failure));
        }
    }

    private RequestOutcome outcomeOf(AskException failure) {
        var trace = OutcomeCodec.traceIn(failure);
        if (!failure.mayHaveBeenProcessed()) {
            return RequestOutcome.UNHANDLED;
        } else if (mayHaveBeenProcessed
                || trace == OutcomeCodec.Trace.ONCE_REQUEST
                || !(failure instanceof ActorFailedException)
                || isTemporary(failure)
                || failure.getCause() instanceof CodecException) {
            return RequestOutcome.UNKNOWN;
        } else if (OutcomeCodec.isRefusal(failure)) {
            return RequestOutcome.REFUSED;
        }
        return trace == OutcomeCodec.Trace.OUTSIDE_ASK || Services.areProvidedTo(receiver)
                ? RequestOutcome.FAILED_OUTSIDE
                : RequestOutcome.FAILED;
    }

    /** Whether the failure comes from the storage or the cluster, rather than from the actor or the message. */
    public static boolean isTemporary(AskException failure) {
        if (failure instanceof ActorFailedException || failure instanceof ActorStoppedException) {
            return failure.getCause() instanceof JournalException;
        }
        return !(failure instanceof UnhandledMessageException
                || failure instanceof NoReplyException
                || failure instanceof MailboxFullException
                || failure.getCause() instanceof CodecException);
    }

    private void retry() {
        try {
            // Sending may block, which the scheduler's thread must not.
            system.scheduler().schedule(backoff.nextNanos(), this::attemptOnExecutor);
        } catch (RejectedExecutionException closed) {
            systemClosed();
        }
    }

    private void attemptOnExecutor() {
        try {
            system.callbacks().execute(this::attempt);
        } catch (RejectedExecutionException closed) {
            systemClosed();
        }
    }

    private void systemClosed() {
        ask().fail(() ->
                new ActorStoppedException(path() + " was not asked again, because the system is closed", null));
    }

    @Override
    public String path() {
        return receiver.path();
    }

    @Override
    public Class<?> actorClass() {
        return receiver.actorClass();
    }

    @Override
    public String node() {
        return receiver.node();
    }

    @Override
    public void deadLetter(Object message, String reason) {
        receiver.deadLetter(message, reason);
    }

    @Override
    public boolean awaitBriefly(BooleanSupplier done) {
        return receiver.awaitBriefly(done);
    }
}
