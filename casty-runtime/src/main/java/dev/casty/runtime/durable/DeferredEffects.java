package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.host.DeferredEffect;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Defers a durable actor's side effects until the state changes that precede them are durable (output commit).
 *
 * <p>Effects wait in a queue, and are released or rejected on the actor's thread. Those that other threads produce on
 * the actor's behalf reach the queue through {@link CrossThreadEffects}.
 *
 * <p>Confined to the actor's thread, except for {@link #whenDurable} and {@link #afterCallback}.
 */
public final class DeferredEffects {
    /** An actor with more deferred effects blocks until the journal has caught up, which slows down its senders too. */
    private static final int MAX_HELD_EFFECTS = 4096;

    /** A change that never becomes durable, so that effects waiting for it can only be rejected. */
    private static final long NEVER = Long.MAX_VALUE;

    private final JournalAppender appender;
    private final EffectQueue queue = new EffectQueue();
    private final CrossThreadEffects crossThread;

    DeferredEffects(JournalAppender appender) {
        this.appender = appender;
        crossThread = new CrossThreadEffects(appender);
    }

    // ---- while a handler or a hook runs

    /** Called when a handler or hook starts. */
    void begin() {

        crossThread.nextStep();
    }

    /** Follows {@link #begin} for a transaction, whose handlers all count as one. */
    void beginTransaction() {
        crossThread.beginTransaction();
    }

    /** Whether other threads see that a turn is open. The actor's own thread asks its {@link TurnPhase}. */
    boolean isHolding() {
        return crossThread.isHandling();
    }

    /** Whether the running handler has produced an effect that has not been released. */
    public boolean hasHeld() {
        return queue.hasCurrent(_ -> true);
    }

    /** Whether one of those is a send or an ask to a durable actor. */
    public boolean reachDurableActor() {
        return queue.hasCurrent(DeferredEffect::reachesDurableActor);
    }

    /** Whether an effect of an earlier turn waits for the journal, and then needs the actor's thread. */
    public boolean hasWaiting() {
        return !queue.isEmpty();
    }

    public void hold(DeferredEffect effect) {
        queue.add(effect);
    }

    /**
     * Releases an effect once all changes so far are durable, including those of a running handler. May be called on
     * any thread, except the actor's while a turn is open.
     */
    public void whenDurable(DeferredEffect effect) {
        crossThread.whenDurable(effect, false);
    }

    /** Like {@link #whenDurable}, for the reply of a callback, whose own changes must be durable too. */
    public void afterCallback(DeferredEffect reply) {
        crossThread.whenDurable(reply, true);
    }

    /** See {@link CrossThreadEffects#awaitsDetection()}. */
    boolean awaitsDetection() {
        return crossThread.awaitsDetection();
    }

    /**
     * Called before the handler blocks on another actor. Waits until earlier changes are durable, and then releases the
     * messages that the handler has sent so far. Until {@link #afterBlocking}, effects from other threads are released
     * immediately too, because the awaited reply may depend on them, unless the handler {@link BlockedHandler#holdsReplies}.
     *
     * @return whether it has released any message of the handler
     */
    boolean beforeBlocking(BlockedHandler handler) {

        appender.awaitDurable();
        crossThread.setBlocked(handler);
        crossThread.drainTo(queue, false);
        queue.release(appender.lastChange());
        boolean releases = queue.hasCurrent(DeferredEffect::mayReleaseEarly);
        queue.releaseEarly(DeferredEffect::mayReleaseEarly);
        return releases;
    }

    /** Called when the awaited reply has arrived or failed. */
    public void afterBlocking() {
        crossThread.setBlocked(null);
    }

    /** Releases the answer to an ask of the transaction, whose coordinator decides whether anyone else sees it. */
    public void releaseAnswerTo(Ask ask) {
        queue.releaseEarly(ask::isAnsweredBy);
    }

    // ---- when it ends

    /** See {@link EffectQueue#takeSimple}. */
    List<DeferredEffect> takeSimple() {
        return queue.takeSimple();
    }

    /**
     * Called when the handler has returned normally. Its effects now wait for the last change.
     *
     * @param isWritten whether changes are still being written. After a rejected write they are not, and no later
     *     {@link #settle} would handle the effects
     */
    void end(boolean isWritten) {
        var lost = crossThread.ownershipLoss();
        if (lost != null) {
            appender.onStateLost(lost);
        }
        crossThread.nextStep();
        // Once another node owns the state, even effects of durable changes must not be released.
        queue.endHandler(lost == null ? appender.lastChange() : NEVER, appender.lastDurable());
        expectReceipts();
        var cause = isWritten ? null : appender.failure();
        if (cause != null) {
            queue.reject(EffectQueue.WRITE_FAILED, cause);
        }
        if (queue.size() > MAX_HELD_EFFECTS) {
            appender.await();
        }
    }

    /** Discards the effects produced since the handler or hook started. */
    void discard(Throwable cause) {
        queue.discard(EffectQueue.HANDLER_FAILED, cause, _ -> false);
        if (isHolding()) {
            crossThread.fail(cause);
        }
    }

    /**
     * Like {@link #discard}, for a handler that goes on afterward.
     *
     * @param hadChanged whether the handler had changed the state. If not, effects from other threads, which may have
     *     nothing to do with it, can't reveal anything that was rolled back, and are kept
     * @param isSuperseded selects the effects that are dropped without being refused
     */
    void discardAndContinue(
            Throwable cause, boolean isRefusal, boolean hadChanged, Predicate<DeferredEffect> isSuperseded) {
        queue.discard(
                isRefusal ? EffectQueue.HANDLER_REFUSED : EffectQueue.HANDLER_FAILED,
                cause,
                effect -> isSuperseded.test(effect) || (isRefusal && refuseIfReply(effect)));
        if (hadChanged) {
            crossThread.fail(isRefusal ? otherRefusal() : cause);
            crossThread.restartStep();
            crossThread.drainTo(queue, false);
        }
    }

    private static boolean refuseIfReply(DeferredEffect effect) {
        if (effect.isReply()) {
            effect.refuse(EffectQueue.HANDLER_REFUSED, otherRefusal());
        }
        return effect.isReply();
    }

    /** The caller of an earlier handler would take the refusal itself for the answer to its own request, which may be committed. */
    private static Throwable otherRefusal() {
        return new IllegalStateException("another message was refused, and its handler was rolled back");
    }

    /** Called when the handler has failed, after its effects were {@linkplain #discard discarded}. */
    void endFailed() {
        if (isHolding()) {
            crossThread.nextStep();
            crossThread.drainTo(queue, false);
            expectReceipts();
        }
    }

    // ---- settling

    /** Ensures that the actor is notified when a waiting effect can be released. */
    private void expectReceipts() {
        appender.notifyOfReceipts(!queue.isEmpty());
        if (queue.hasReleasable(appender.lastDurable())) {
            appender.requestSettling(); // the receipt arrived before notifications were enabled
        }
    }

    /** Releases the effects of durable changes, and rejects those of failed ones. Returns the failure, or null. */
    @Nullable
    JournalException settle() {
        appender.beginSettling();
        // Read the failure first, so that every change that became durable before it is seen as durable.
        var cause = appender.failure();
        crossThread.drainTo(queue, true);
        queue.release(appender.lastDurable());
        expectReceipts();
        if (cause != null) {
            queue.reject(EffectQueue.WRITE_FAILED, cause);
        }
        return cause;
    }

    /** Must be called before entry numbers are reset, so that a thread that is comparing them sees its step is over. */
    void invalidateRejected() {
        var cause = appender.failure();
        if (cause != null) {
            crossThread.onWriteRejected(cause);
        }
    }

    /** Called when the actor has stopped or been passivated. */
    void stop() {
        crossThread.end();
    }

    /** Whether nothing is waiting for the journal. If something is, the actor is notified of each receipt. */
    boolean isSettled() {
        appender.notifyOfReceipts(true);
        return queue.isEmpty() && appender.hasAllReceipts();
    }
}
