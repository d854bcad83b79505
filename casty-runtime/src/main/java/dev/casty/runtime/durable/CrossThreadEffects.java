package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.host.DeferredEffect;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Accepts effects that other threads produce on a durable actor's behalf, by using a {@code ReplyTo} or completing a
 * stage. An effect belongs to the step in which it is submitted, so one that arrives while a handler runs shares that
 * handler's outcome.
 *
 * <p>A callback may have changed the actor's fields before it replies. Its reply therefore waits for a turn that begins after it,
 * and that detects the change.
 *
 * <p>Confined to the actor's thread, except for {@link #whenDurable}.
 */
final class CrossThreadEffects {
    private final JournalAppender appender;

    /** Incremented when a handler or hook starts and ends, so it is odd while one runs. Only the actor writes it. */
    private volatile long step;
    /** Whether the actor has stopped or been passivated, and no longer drains the queue. */
    private volatile boolean ended;
    /** Null unless the handler is blocked in an ask, with all earlier changes durable. */
    private volatile @Nullable BlockedHandler blocked;
    /** The journal's last rejection. Effects submitted before its step may depend on the rejected changes. */
    private volatile @Nullable Failure<JournalException> rejection;

    /** The last failure of a handler. */
    private @Nullable Failure<Throwable> handlerFailure;

    private boolean isStepOfTransaction;

    /** Created on first use, because most actors produce all their effects in their own turns. */
    private volatile @Nullable Queue<Submission> submitted;

    private record Failure<T extends Throwable>(long step, T cause) {}

    /** An effect and the step in which it was submitted. Not a record, because it is compared by identity. */
    private static final class Submission {
        final long step;
        final DeferredEffect effect;
        final boolean followsCallback;

        /** Whether it depends on a change that only the end of the blocked handler can commit. */
        final boolean awaitsHandler;

        Submission(long step, DeferredEffect effect, boolean followsCallback, boolean awaitsHandler) {
            this.awaitsHandler = awaitsHandler;
            this.followsCallback = followsCallback;
            this.step = step;
            this.effect = effect;
        }
    }

    CrossThreadEffects(JournalAppender appender) {
        this.appender = appender;
    }

    // ---- called by the actor

    /** Records that a handler or hook starts or ends. */
    void nextStep() {
        nextStep(1);
    }

    /** Records that the running handler continues after a rollback, so that later effects don't share its failure. */
    void restartStep() {
        nextStep(2);
    }

    private void nextStep(int by) {
        isStepOfTransaction = false;
        long next = step + by;
        step = next;
    }

    /** Whether a handler or hook is running. */
    boolean isHandling() {
        return isHandling(step);
    }

    private static boolean isHandling(long step) {
        return (step & 1) != 0;
    }

    /** Records that the running handler has failed. */
    void fail(Throwable cause) {
        if (!isStepOfTransaction) {
            handlerFailure = new Failure<>(step, cause);
        }
    }

    /** Records that the running step is a transaction. Its handlers can't defer a reply, so effects from other threads aren't theirs. */
    void beginTransaction() {
        isStepOfTransaction = true;
    }

    void setBlocked(@Nullable BlockedHandler handler) {
        var previous = blocked;
        blocked = handler;
        if (previous != null) {
            previous.end();
        }
    }

    /** Records that the journal has rejected changes, which invalidates all effects submitted so far. */
    void onWriteRejected(JournalException cause) {
        nextStep(2);
        rejection = new Failure<>(step, cause);
    }

    /** Records that the actor has stopped or been passivated, visibly to every thread that submits an effect later. */
    void end() {
        ended = true;
        VarHandle.fullFence();
    }

    /** Returns why this node no longer owns the state, or null if it still does. Thread-safe. */
    @Nullable
    JournalException ownershipLoss() {
        return appender.journal.lost(appender.key);
    }

    // ---- effects from other threads

    /** See {@link DeferredEffects#whenDurable}. */
    void whenDurable(DeferredEffect effect, boolean followsCallback) {
        long now = step;
        // The order of the reads matters. The step is read again because entry numbers are reused after a rejection.
        if ((!followsCallback || ended)
                && !isHandling(now)
                && appender.lastChange() <= appender.lastDurable()
                && now == step
                && ownershipLoss() == null) {
            effect.release();
            return;
        }
        var handler = followsCallback ? blocked : null;
        var submission = new Submission(now, effect, followsCallback, handler != null && handler.holdsReplies());
        var known = submitted;
        var queue = known != null ? known : createQueue();
        queue.add(submission);
        boolean wasBlocked = blocked != null && !submission.awaitsHandler;
        if (!wasBlocked && !ended) {
            appender.requestSettling();
        } else if (queue.remove(submission)) {
            // The actor is blocked or has ended, so this thread decides.
            var lost = ownershipLoss();
            if (lost != null) {
                effect.refuse(EffectQueue.WRITE_FAILED, lost);
            } else if (isValid(submission) && (wasBlocked || appender.lastChange() <= appender.lastDurable())) {
                effect.release();
            } else {
                effect.refuse(EffectQueue.WRITE_FAILED, cause());
            }
        }
    }

    private synchronized Queue<Submission> createQueue() {
        var queue = submitted;
        if (queue == null) {
            queue = new ConcurrentLinkedQueue<>();
            submitted = queue;
        }
        return queue;
    }

    private boolean isValid(Submission submission) {
        var last = rejection;
        return last == null || submission.step >= last.step();
    }

    /** Whether a submitted effect waits for a turn that detects its callback's changes. */
    boolean awaitsDetection() {
        var source = submitted;
        return source != null && !source.isEmpty() && source.stream().anyMatch(this::awaitsDetection);
    }

    private boolean awaitsDetection(Submission each) {
        return each.followsCallback && step - each.step < 2 && !ended;
    }

    /**
     * Moves the submitted effects to the actor's queue, and rejects those that are no longer valid.
     *
     * @param canDetect whether the actor can still run a turn for the effects that need one, which then stay
     */
    void drainTo(EffectQueue queue, boolean canDetect) {
        var source = submitted;
        for (var each = source == null ? null : source.peek(); source != null && each != null; each = source.peek()) {
            if ((canDetect || (each.awaitsHandler && each.step == step)) && awaitsDetection(each)) {
                appender.requestSettling();
                return;
            } else if (source.remove(each)) {
                admit(each, queue);
            }
        }
    }

    private void admit(Submission each, EffectQueue queue) {
        var failure = handlerFailure;
        var lost = ownershipLoss();
        if (lost != null) {
            each.effect.refuse(EffectQueue.WRITE_FAILED, lost);
        } else if (!isValid(each)) {
            each.effect.refuse(EffectQueue.WRITE_FAILED, cause());
        } else if (failure != null
                && (each.step == failure.step() || (each.followsCallback && each.step == failure.step() - 1))) {
            each.effect.refuse(EffectQueue.HANDLER_FAILED, failure.cause());
        } else {
            queue.add(appender.lastChange(), each.effect);
        }
    }

    private JournalException cause() {
        var latest = appender.failure();
        return latest != null
                ? latest
                : Objects.requireNonNull(rejection, "rejection").cause();
    }
}
