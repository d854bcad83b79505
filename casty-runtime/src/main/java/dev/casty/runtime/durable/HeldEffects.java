package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.host.Effect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Defers a durable actor's side effects until the state changes that precede them are durable (output commit).
 *
 * <p>Effects wait in a queue, and are released or rejected on the actor's thread. Those that other threads produce on
 * the actor's behalf reach the queue through {@link ForeignEffects}.
 *
 * <p>Confined to the actor's thread, except for {@link #whenSafe}.
 */
public final class HeldEffects {
    /** An actor with more deferred effects blocks until the journal has caught up, which slows down its senders too. */
    private static final int MAX_HELD_EFFECTS = 4096;

    /** A change that never becomes durable, so that effects waiting for it can only be rejected. */
    private static final long NEVER = Long.MAX_VALUE;

    private final JournalAppender appends;
    private final SettleRequest request;
    private final EffectQueue queue = new EffectQueue();
    private final ForeignEffects foreign;

    HeldEffects(String key, OpenJournal journal, JournalAppender appends, SettleRequest request) {
        this.appends = appends;
        this.request = request;
        foreign = new ForeignEffects(key, journal, appends, request);
    }

    // ---- while a handler or a hook runs

    /** Called when a handler or hook starts. */
    void begin() {
        foreign.nextStep();
    }

    /** Whether effects are being deferred, which is the case while a handler or hook runs. */
    public boolean isHolding() {
        return foreign.isHandling();
    }

    public void hold(Effect effect) {
        queue.add(effect);
    }

    /**
     * Releases an effect once all changes so far are durable, including those of a running handler. May be called on
     * any thread, except the actor's while {@link #isHolding} is true.
     */
    public void whenSafe(Effect effect) {
        foreign.whenSafe(effect);
    }

    /**
     * Called before the handler blocks on another actor. Waits until earlier changes are durable, and then releases the
     * messages that the handler has sent so far. Until {@link #comeBack}, effects from other threads are released
     * immediately too, because the awaited reply may depend on them.
     */
    public void letOut() {
        if (!isHolding()) {
            return; // called from a constructor, which has not seen the state
        }
        appends.await();
        var cause = appends.failure();
        if (cause != null) {
            throw cause;
        }
        foreign.away(true);
        foreign.admitTo(queue);
        queue.release(appends.changed());
        queue.letOut();
    }

    /** Called when the awaited reply has arrived or failed. */
    public void comeBack() {
        foreign.away(false);
    }

    // ---- when it ends

    /** See {@link EffectQueue#takeSimple}. */
    List<Effect> takeSimple() {
        return queue.takeSimple();
    }

    /**
     * Called when the handler has returned normally. Its effects now wait for the last change.
     *
     * @param isWritten whether changes are still being written. After a rejected write they are not, and no later
     *     {@link #settle} would handle the effects
     */
    void end(boolean isWritten) {
        var lost = foreign.lost();
        if (lost != null) {
            appends.lose(lost);
        }
        foreign.nextStep();
        // Once another node owns the state, even effects of durable changes must not be released.
        queue.close(lost == null ? appends.changed() : NEVER, appends.safe());
        expectReceipts();
        var cause = isWritten ? null : appends.failure();
        if (cause != null) {
            queue.refuse(EffectQueue.UNWRITTEN, cause);
        }
        if (queue.size() > MAX_HELD_EFFECTS) {
            appends.await();
        }
    }

    /** Discards the effects produced since the handler or hook started. */
    void discard(Throwable cause) {
        queue.discard(cause);
        if (isHolding()) {
            foreign.fail(cause);
        }
    }

    /** Called when the handler has failed, after its effects were {@linkplain #discard discarded}. */
    void endFailed() {
        if (isHolding()) {
            foreign.nextStep();
            foreign.admitTo(queue);
            expectReceipts();
        }
    }

    // ---- settling

    /** Ensures that the actor is notified when a waiting effect can be released. */
    private void expectReceipts() {
        appends.expect(!queue.isEmpty());
        if (queue.hasSafe(appends.safe())) {
            request.run(); // the receipt arrived before notifications were enabled
        }
    }

    /** Releases the effects of durable changes, and rejects those of failed ones. Returns the failure, or null. */
    @Nullable
    JournalException settle() {
        request.taken();
        // Read the failure first, so that every change that became durable before it is seen as durable.
        var cause = appends.failure();
        foreign.admitTo(queue);
        queue.release(appends.safe());
        expectReceipts();
        if (cause != null) {
            queue.refuse(EffectQueue.UNWRITTEN, cause);
        }
        return cause;
    }

    /** Must be called before entry numbers are reset, so that a thread that is comparing them sees its step is over. */
    void forgetRefused() {
        var cause = appends.failure();
        if (cause != null) {
            foreign.refused(cause);
        }
    }

    /** Called when the actor has stopped or been passivated. */
    void stop() {
        foreign.end();
    }

    /** Whether nothing is waiting for the journal. If something is, the actor is notified of each receipt. */
    boolean areSettled() {
        appends.expect(true);
        return queue.isEmpty() && appends.areAnswered();
    }
}
