package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.host.Effect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a durable actor does to the world, kept back until the changes before it are safe.
 *
 * <p>All that waits lies in the queue and is released or refused on the actor's own thread. What other threads do in the
 * actor's name (they use a {@code ReplyTo}, or complete a stage) is brought there through {@link ForeignEffects}.
 *
 * <p>For the actor's own thread, but for {@link #whenSafe}.
 */
public final class HeldEffects {
    /** Who does more than this before a change is safe waits for the disk, and so do those who send to him. */
    private static final int MAX_HELD_EFFECTS = 4096;

    /** What waits for this change waits until it is refused. */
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

    /** A handler or a hook begins. */
    void begin() {
        foreign.nextStep();
    }

    /** Whether what the actor does to the world is kept back: a handler or hook runs. */
    public boolean isHolding() {
        return foreign.isHandling();
    }

    /** Keeps an effect back. */
    public void hold(Effect effect) {
        queue.add(effect);
    }

    /**
     * Lets an effect happen once what was changed so far is safe, also by a handler that is still running. Any thread but
     * the actor's own while that {@link #isHolding}.
     */
    public void whenSafe(Effect effect) {
        foreign.whenSafe(effect);
    }

    /**
     * Before the handler waits for another actor: lets out what it has sent so far, once the changes of earlier handlers are
     * safe. Until {@link #comeBack} that is so for what other threads do as well: the reply that the handler waits for may
     * depend on it.
     */
    public void letOut() {
        if (!isHolding()) {
            return; // a constructor: it knows nothing of the state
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

    /** The reply is there, or will not come. */
    public void comeBack() {
        foreign.away(false);
    }

    // ---- its end

    /** See {@link EffectQueue#takeSimple}. */
    List<Effect> takeSimple() {
        return queue.takeSimple();
    }

    /**
     * The handler has ended normally: what it did waits for the last change.
     *
     * @param isWritten whether changes are still written. After a refused one they are not, and nobody settles what comes then
     */
    void end(boolean isWritten) {
        var lost = foreign.lost();
        if (lost != null) {
            appends.lose(lost);
        }
        foreign.nextStep();
        // Also what was safe once must not be told when the state is somebody else's.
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

    /** What was done since the handler or hook has begun will not happen. */
    void discard(Throwable cause) {
        queue.discard(cause);
        if (isHolding()) {
            foreign.fail(cause);
        }
    }

    /** The handler has ended with a failure, and what it did is {@linkplain #discard discarded}. */
    void endFailed() {
        if (isHolding()) {
            foreign.nextStep();
            foreign.admitTo(queue);
            expectReceipts();
        }
    }

    // ---- settling

    /** Has the actor told when what waits may happen. */
    private void expectReceipts() {
        appends.expect(!queue.isEmpty());
        if (queue.hasSafe(appends.safe())) {
            request.run(); // it came before anybody expected it
        }
    }

    /** Releases what has become safe, and refuses what can't. Why a change was refused; null if none was. */
    @Nullable
    JournalException settle() {
        request.taken();
        // In this order: a change that is safe before one that is refused has been acknowledged.
        var cause = appends.failure();
        foreign.admitTo(queue);
        queue.release(appends.safe());
        expectReceipts();
        if (cause != null) {
            queue.refuse(EffectQueue.UNWRITTEN, cause);
        }
        return cause;
    }

    /** Before the numbers of entries go back: who compares them now, on another thread, sees that they are not of his step. */
    void forgetRefused() {
        var cause = appends.failure();
        if (cause != null) {
            foreign.refused(cause);
        }
    }

    /** The actor has stopped, or left memory: who gives something from now on sees that. */
    void stop() {
        foreign.end();
    }

    /** Whether nothing waits for the journal. If something does, the actor is told when that may have changed. */
    boolean areSettled() {
        appends.expect(true);
        return queue.isEmpty() && appends.areAnswered();
    }
}
