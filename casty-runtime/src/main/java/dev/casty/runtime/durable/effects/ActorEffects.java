package dev.casty.runtime.durable.effects;

import dev.casty.inspect.EffectReport;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.delivery.DeliveryBacklog;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.TransactionObserver;
import dev.casty.runtime.actor.send.TransactionBlock;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.effects.context.InboxItem;
import dev.casty.runtime.durable.effects.context.StashedEffects;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.durable.effects.erasure.Erasure;
import dev.casty.runtime.durable.effects.outbox.CallSender;
import dev.casty.runtime.durable.effects.outbox.OutboxSender;
import dev.casty.runtime.durable.effects.outbox.RunningRepairs;
import dev.casty.runtime.durable.effects.repair.ActorRepair;
import dev.casty.runtime.durable.effects.repair.EffectListing;
import dev.casty.runtime.durable.effects.saga.SagaSession;
import dev.casty.runtime.durable.effects.wakeup.WakeUpPoller;
import dev.casty.runtime.durable.parts.Fingerprint;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.spi.GeneratedRef;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for the deliveries and reminders of one activation of a durable actor. Each component is created on
 * first use. Confined to the actor's thread.
 */
public final class ActorEffects {
    // Measured sizes; see docs/decisions/memory-budget.md.
    private static final int BASE_BYTES = 700;
    private static final int REQUESTS_BYTES = 800;
    private static final int CHANNELS_BYTES = 1_500;
    private static final int FAILURE_BYTES = 3_700;

    private final Activation activation;
    private final StashedEffects stashed;
    private @Nullable OutboxSender sender;
    private @Nullable DurableReceiver receiver;
    private @Nullable ReminderRunner reminders;
    private @Nullable RequestReceiver requests;
    private @Nullable EventEmitter emitter;
    private @Nullable RunningRepairs repairs;
    private final @Nullable SagaSession saga;
    private boolean isClosed;
    private long maxHistoryBytes;

    /** Whether this child has reminders, as last reported to its top-level ancestor; null if never reported. */
    private @Nullable Boolean reportedReminders;

    public ActorEffects(EffectHost host, Turn turn, SystemEffects system) {
        activation = new Activation(host, turn, system);
        stashed = new StashedEffects(activation);
        saga = activation.isSaga() ? new SagaSession(activation, this::sender, this::repairs) : null;
    }

    /** Closes these effects if they belong to another state than the actor has now, and returns whether they do. */
    public boolean closeIfOutdated() {
        boolean isOutdated = !activation.isCurrent();
        if (isOutdated) {
            close(false);
        }
        return isOutdated;
    }

    /** Returns the number of pending deliveries. Other threads get an estimate. */
    public int pendingDeliveries() {
        return sender == null ? 0 : sender.pending();
    }

    /** Whether anything is in progress that needs the actor in memory. Bookkeeping that can be hurried doesn't. */
    public boolean needsActor() {
        if (activation.host.status() != EffectHost.Status.DORMANT) {
            return !isIdle();
        }
        // Without an instance, the actor only finishes what it sends, and the calls that no instance will resume.
        var parts = activation.parts;
        return parts.hasUnannouncedReplies()
                || (parts.isDeleted() && sender != null && !sender.hasIdleCalls())
                || (parts.hasOutbox() && parts.outbox().hasUnfinishedWork() && !(parkedRetries() > 0 && isIdle()));
    }

    private boolean isIdle() {
        return (sender == null || sender.isIdle())
                && (reminders == null || reminders.isIdle())
                && (requests == null || requests.isIdle())
                && activation.failures.failingCount() <= parkedRetries();
    }

    /** Estimates the heap that the effects take, without their pending messages. */
    public long heapBytes() {
        return BASE_BYTES
                + (hasFailures() ? FAILURE_BYTES : 0)
                + (requests == null ? 0 : REQUESTS_BYTES)
                + (sender == null && receiver == null && emitter == null ? 0 : CHANNELS_BYTES)
                + (sender == null ? 0 : sender.heapBytes());
    }

    private boolean hasFailures() {
        return !activation.failures.isEmpty();
    }

    /** Returns the number of failing effects whose next attempt needs no running actor. */
    public int parkedRetries() {
        return (sender == null ? 0 : sender.parkedRetries()) + (reminders == null ? 0 : reminders.parkedRetries());
    }

    /**
     * Makes an actor idle whose failing deliveries and reminders only wait for their next attempt,
     * by setting a wake time for it.
     *
     * @param maxHistoryBytes the heap that the failure histories of all evicted actors may take
     */
    public void parkRetries(long maxHistoryBytes) {
        this.maxHistoryBytes = maxHistoryBytes;
        activation.run(() -> {
            if (sender != null && hasFailures()) {
                sender.parkRetries();
            }
            if (reminders != null && hasFailures()) {
                reminders.parkRetries();
            }
        });
    }

    /**
     * Closes the channels of an idle actor, which would otherwise be reactivated for that soon after its passivation.
     * Returns false if none is open. Otherwise the actor asks for its passivation again when they are closed.
     */
    public boolean closesChannelsFirst() {
        return sender != null && activation.test(sender::closeBeforePassivation);
    }

    /** See {@link OutboxSender#closeDeferred}. */
    public boolean closeDeferred(Runnable then) {
        return sender != null && activation.test(() -> sender().closeDeferred(then));
    }

    /** Called when a journal entry has been appended, before the effects that wait for it are queued. */
    public void entryAppended() {
        if (activation.isCurrent()) {
            activation.bookkeeping.entryAppended();
        }
    }

    /** Whether a callback may have an unanswered {@code ReplyTo}. A saga keeps those of its waiters only in its state. */
    public boolean mayOweReplyFromMemory() {
        return saga == null && requests != null && requests.mayOweReplyFromMemory();
    }

    /** Whether a request waits for a {@code CompletionStage} that a handler has returned. */
    public boolean hasRunningStages() {
        return requests != null && requests.hasRunningStages();
    }

    /** Whether a restart would postpone a reminder, because the start hook sets it again. */
    public boolean hasReminderOfStartHook() {
        return activation.remindersOfStartHook.stream()
                .map(name -> activation.parts.reminders().get(name))
                .anyMatch(each -> each != null && each.dueMillis() > activation.wallMillis());
    }

    /** Whether an attempt waits in memory for a deferred reply. */
    public boolean hasWaitingAttempts() {
        return requests != null && requests.hasWaitingAttempts();
    }

    /** Stops reporting the failing effects, because another process continues them. */
    public void forgetFailures() {
        activation.failures.clearAll();
    }

    /** Whether a reply depends on this activation. That prevents an eviction, but doesn't extend the idle time. */
    public boolean owesReplyFromMemory() {
        return requests != null && requests.owesReplyFromMemory();
    }

    /** Visits each {@code ReplyTo} of this activation that may be unanswered. */
    public void forEachReplyTo(Consumer<StoredReplyTo> action) {
        if (requests != null) {
            requests.handles.forEach(action);
        }
    }

    /**
     * Returns when the journal should next be polled, given the wake time of an entry. A running actor needs no wake-up
     * for work that is merely pending, which would cause a poll for each of its entries.
     */
    public long nextWakeMillis(long storedMillis) {
        if (storedMillis != 0) {
            return storedMillis;
        }
        long soon = activation.wallMillis() + WakeUpPoller.REPEAT_MILLIS;
        return activation.parts.hasReminders()
                ? Math.min(soon, activation.parts.reminders().wakeMillis())
                : soon;
    }

    // ---- for handlers

    public void deliver(GeneratedRef to, Object message, DeliveryTerms.Kind kind) {
        deliver(to, message, kind, 0);
    }

    private void deliver(GeneratedRef to, Object message, DeliveryTerms.Kind kind, long timeoutMillis) {
        TransactionBlock.forbid("deliver or call");
        if (saga == null) {
            sender().deliver(to, message, kind, timeoutMillis);
        } else {
            saga.deliver(to, message, kind, timeoutMillis);
        }
    }

    /** Delivers a message that was decoded from {@code stored}, and keeps it in that form. */
    public void forward(GeneratedRef to, Object message, StoredMessage stored, DeliveryTerms.Kind kind) {
        if (saga == null) {
            sender().deliver(to, message, stored, kind, 0);
        } else {
            deliver(to, message, kind);
        }
    }

    /** Returns the session of an actor that is a saga. */
    public SagaSession saga() {
        return Objects.requireNonNull(saga, "saga");
    }

    public @Nullable TransactionObserver transactionObserver() {
        return saga == null ? null : saga.transactionObserver();
    }

    public DeliveryBacklog backlog() {
        return sender().backlog();
    }

    /** Makes a call, which has no deadline if the timeout is null. */
    public void call(GeneratedRef to, Object message, @Nullable Duration timeout) {
        long millis = timeout == null ? CallSender.NO_TIMEOUT : CallSender.millisOf(timeout);
        sender().calls().requireCapacity();
        deliver(to, message, DeliveryTerms.Kind.ORDINARY, millis);
    }

    /** Stores the deferred reply to a {@code once} request or a call. */
    public void answer(StoredReplyTo request, @Nullable Object reply, @Nullable Throwable failure) {
        requests().answer(request, new Answer(reply, failure));
    }

    public EventEmitter emitter() {
        TransactionBlock.forbid("emit an event");
        if (emitter == null) {
            emitter = new EventEmitter(activation);
        }
        return emitter;
    }

    /** Makes the running handler end with an erasure. */
    public Erasure eraseAtEnd() {
        var erasure = new Erasure(activation, saga == null ? () -> {} : saga::erase);
        activation.turn.intents().eraseAtEnd(erasure);
        if (sender != null && activation.bookkeeping.isPatient()) {
            sender.closeDeferredSoon();
        }
        return erasure;
    }

    /** See {@link Erasure#eraseRelayed}. */
    public boolean eraseRelayed(String receiver) {
        return Erasure.eraseRelayed(receiver, activation);
    }

    public ReminderSchedule reminderSchedule() {
        TransactionBlock.forbid("use reminders");
        return new ReminderSchedule(activation);
    }

    /** Returns the scheduled time if the message comes from a reminder. */
    public static Optional<Instant> scheduledTime(@Nullable Object element) {
        return element instanceof ReminderRunner.Firing firing ? Optional.of(firing.scheduledTime()) : Optional.empty();
    }

    /** Skips the missed ticks if the message comes from a repeating reminder, and returns their number. */
    public static long skipMissedTicks(@Nullable Object element) {
        return element instanceof ReminderRunner.Firing firing ? firing.skipMissedTicks() : 0;
    }

    /** Returns the message to handle, or null if the delivery has been answered without a handler. */
    public @Nullable Input receive(DeliveredMessage delivered) {
        return activation.call(() -> admit(delivered));
    }

    private @Nullable Input admit(DeliveredMessage delivered) {
        if (delivered.message() instanceof CallSignal signal) {
            receive(delivered, signal);
            return null;
        }
        return delivered.tag() == null || delivered.isClosing()
                ? receiver().receive(delivered)
                : requests().receive(delivered);
    }

    private void receive(DeliveredMessage delivered, CallSignal signal) {
        boolean isAnnouncement = signal.kind() == CallSignal.Kind.READY;
        if (delivered.delivery().crossesGenerations(activation.generation())) {
            delivered.rejectAsOfOtherGeneration();
        } else if (isAnnouncement && activation.parts.hasCalls()) {
            sender().calls().announced(delivered, signal);
        } else {
            if (!isAnnouncement && activation.parts.hasRequests()) {
                requests().release(signal);
            }
            activation.whenDurable(delivered.replyEffect(true));
        }
    }

    /** Returns the message to handle, or null if the attempt needs no handler. */
    public @Nullable RequestMessage receiveRequest(Ask attempt) {
        return activation.call(() -> requests().receive(attempt));
    }

    /** See {@link RequestReceiver#takeBack}. */
    public @Nullable Ask takeBack(RequestMessage unstashed) {
        return requests().takeBack(unstashed);
    }

    /** Returns whether anything is stored under the id of an attempt whose lookup has completed. */
    public boolean isKnown(RequestAttempt attempt) {
        return requests().isKnown(attempt);
    }

    /**
     * Commits the answers of a transaction whose changes have been rolled back, under new ids. The transaction's own id gets an
     * entry that conflicts with every message.
     */
    public void commitAnswers(String id, List<RequestMessage> answered, IntFunction<String> newIds) {
        long expiry = answered.getLast().stored().expiresMillis();
        requests().store(Request.ofId(id, expiry, Fingerprint.ofType(""), StoredReply.none("")));
        for (int at = 0; at < answered.size(); at++) {
            var each = answered.get(at).stored();
            requests().store(Request.ofId(newIds.apply(at), expiry, each.message(), each.reply()));
        }
        requests().expiry.schedule();
        activation.writeRefusal(null);
    }

    /** Notes what a child is about to report to its ancestor, and returns whether that differs from its last report. */
    public boolean isNewReport(boolean hasReminders) {
        var last = reportedReminders;
        reportedReminders = hasReminders;
        return last == null || last != hasReminders;
    }

    /** Records in a top-level actor's state whether a descendant has reminders, which would reactivate this actor. */
    public void descendantHasReminders(String path, boolean hasReminders) {
        if (activation.parts.marks().pin(path, hasReminders)) {
            activation.write();
        }
    }

    // ---- for operators

    /** Whether an effect is pending or failing, other than a scheduled reminder. Other threads get an estimate. */
    public boolean hasUnfinished() {
        return hasFailures() || activation.parts.hasMessages();
    }

    public void commit(DeferredEffect then) {
        activation.write(then);
    }

    public List<EffectReport> list(EffectListing listing) {
        return repairs().list(listing);
    }

    public void repair(ActorRepair repair, Consumer<ActorRepair.Outcome> done) {
        activation.run(() -> repairs().apply(repair, done));
    }

    private RunningRepairs repairs() {
        if (repairs == null) {
            repairs = new RunningRepairs(activation, this::sender);
        }
        return repairs;
    }

    /** Notifies the index of effects that an activation with something to list begins or ends. */
    private void notifyIndex() {
        var changed = activation.system.changedActors();
        var parts = activation.parts;
        if (changed.isEnabled()
                && (hasUnfinished() || (parts.hasOutbox() && parts.outbox().hasDeadLetters()))) {
            changed.add(activation.path);
        }
    }

    // ---- lifecycle

    /** Resumes the stored work after the actor has started or restarted. */
    public void started() {
        activation.resumedReminders = Set.of();
        activation.system.changedActors().noLongerStranded(activation.path);
        notifyIndex();
        if (activation.parts.hasMarks()) {
            receiver().removeExpiredMarks();
        }
        clockWasSetBack();
        wake();
    }

    /** Runs all work that is due. */
    public void wake() {
        activation.run(this::runDueWork);
    }

    private void runDueWork() {
        var parts = activation.parts;
        if (parts.hasRequests()) {
            requests().expiry.removeExpired();
            Erasure.finishEffects(activation);
        }
        if (parts.hasEvents() && parts.events().removeExpired(activation.wallMillis())) {
            activation.write();
        }
        stashed.restore();
        activation.inbox.resume();
        if (parts.hasOutbox() || parts.hasCalls()) {
            sender().resume();
        }
        if (parts.hasUnannouncedReplies()) {
            requests().announcer.resume();
        }
        if (parts.hasReminders()) {
            reminders().fireNext();
        }
    }

    public void clockWasSetBack() {
        if (activation.parts.hasReminders() && activation.canHandle()) {
            activation.run(() -> reminders().correctForClock());
        }
    }

    /** Called between two messages. */
    public void afterMessage(boolean wasFromMailbox) {
        if (reminders != null) {
            activation.run(() -> reminders().afterMessage(wasFromMailbox));
        }
    }

    /** The instance has ended, and its queued and stashed effects are gone. */
    public void restarted() {
        activation.inbox.restarted();
        if (requests != null) {
            requests.releaseAll();
        }
    }

    /**
     * Called within the deleting handler's change. A dormant activation completes any remaining work.
     *
     * @param isUnstashed selects the stored messages that may go to the next incarnation
     */
    public void deleted(Predicate<InboxItem> isUnstashed) {
        stashed.deleted(isUnstashed);
        if (saga != null) {
            saga.deleted();
        }
        if (activation.parts.hasRequests()) {
            requests().deleted();
        }
        if (activation.type().events() != null) {
            emitter().deleted();
        }
        activation.failures.clearAll();
        end(false);
    }

    /** Called before an idle actor leaves memory, unlike one that stops or moves. */
    public void beforePassivation() {
        if (activation.parts.hasOpenCalls()) {
            activation.run(() -> sender().calls().beforePassivation());
        }
        if (parkedRetries() > 0) {
            activation.system.wakeControl().observeClock();
            activation.wakeIfClockFallsBelow(activation.wallMillis());
        }
    }

    /** Ends all retries. The outcomes so far go into the next journal entry. */
    public void close(boolean isMoving) {
        if (!isClosed && !isMoving && activation.parts.hasReminders()) {
            reminders().onPassivation();
        }
        end(isMoving);
        activation.host.setThrottled(false);
    }

    private void end(boolean isMoving) {
        if (!isClosed) {
            isClosed = true;
            notifyIndex();
            if (sender != null) {
                sender.close(isMoving);
            }
            if (requests != null) {
                requests.releaseAll();
            }
            if (parkedRetries() > 0 && !isMoving) {
                activation.parts.outbox().storeRetries(activation.failures.closeUntilRetry(maxHistoryBytes));
            } else {
                activation.failures.close(isMoving);
            }

            activation.close();
        }
    }

    private OutboxSender sender() {
        if (sender == null) {
            Runnable endActivation =
                    () -> close(activation.persistence.ownership().lost() != null);
            sender = new OutboxSender(activation, stashed, endActivation);
        }
        return sender;
    }

    private DurableReceiver receiver() {
        if (receiver == null) {
            receiver = new DurableReceiver(activation, stashed);
        }
        return receiver;
    }

    private RequestReceiver requests() {
        if (requests == null) {
            requests = new RequestReceiver(activation, stashed);
        }
        return requests;
    }

    private ReminderRunner reminders() {
        if (reminders == null) {
            reminders = new ReminderRunner(activation);
        }
        return reminders;
    }
}
