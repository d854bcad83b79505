package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.host.DeferredEffect;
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
 * <p>Confined to the actor's thread, except for {@link #whenDurable}.
 */
final class CrossThreadEffects {
    private final String key;
    private final OpenJournal journal;
    private final JournalAppender appender;
    /** Asks the actor to {@linkplain #drainTo drain} the submitted effects soon. */
    private final Runnable notifyActor;

    /** Incremented when a handler or hook starts and ends, so it is odd while one runs. Only the actor writes it. */
    private volatile long step;
    /** Whether the actor has stopped or been passivated, and no longer drains the queue. */
    private volatile boolean ended;
    /** Whether the handler is blocked in an ask, with all earlier changes durable. */
    private volatile boolean blocked;
    /** Effects submitted before this step may depend on changes that the journal rejected. */
    private volatile long firstValidStep;
    /** The cause of that rejection. */
    private volatile @Nullable JournalException rejection;
    /** The step of the last handler that failed. */
    private long failedStep;

    private @Nullable Throwable handlerFailure;

    private final Queue<Submission> submitted = new ConcurrentLinkedQueue<>();

    /** An effect and the step in which it was submitted. Not a record, because it is compared by identity. */
    private static final class Submission {
        final long step;
        final DeferredEffect effect;

        Submission(long step, DeferredEffect effect) {
            this.step = step;
            this.effect = effect;
        }
    }

    CrossThreadEffects(String key, OpenJournal journal, JournalAppender appender, Runnable notifyActor) {
        this.key = key;
        this.journal = journal;
        this.appender = appender;
        this.notifyActor = notifyActor;
    }

    // ---- called by the actor

    /** Records that a handler or hook starts or ends. */
    void nextStep() {
        nextStep(1);
    }

    private void nextStep(int by) {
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
        failedStep = step;
        handlerFailure = cause;
    }

    void setBlocked(boolean isBlocked) {
        blocked = isBlocked;
    }

    /** Records that the journal has rejected changes, which invalidates all effects submitted so far. */
    void onWriteRejected(JournalException cause) {
        rejection = cause;
        nextStep(2);
        firstValidStep = step;
    }

    /** Records that the actor has stopped or been passivated, visibly to every thread that submits an effect later. */
    void end() {
        ended = true;
        VarHandle.fullFence();
    }

    /** Returns why this node no longer owns the state, or null if it still does. Thread-safe. */
    @Nullable
    JournalException ownershipLoss() {
        return journal.lost(key);
    }

    // ---- effects from other threads

    /** See {@link DeferredEffects#whenDurable}. */
    void whenDurable(DeferredEffect effect) {
        long now = step;
        // The order of the reads matters. The step is read again because entry numbers are reused after a rejection.
        if (!isHandling(now)
                && appender.lastChange() <= appender.lastDurable()
                && now == step
                && ownershipLoss() == null) {
            effect.release();
            return;
        }
        var submission = new Submission(now, effect);
        submitted.add(submission);
        boolean wasBlocked = blocked;
        if (!wasBlocked && !ended) {
            notifyActor.run();
        } else if (submitted.remove(submission)) {
            // The actor is blocked or has ended, so this thread decides.
            var lost = ownershipLoss();
            if (lost != null) {
                effect.refuse(EffectQueue.WRITE_FAILED, lost);
            } else if (submission.step >= firstValidStep
                    && (wasBlocked || appender.lastChange() <= appender.lastDurable())) {
                effect.release();
            } else {
                effect.refuse(EffectQueue.WRITE_FAILED, cause());
            }
        }
    }

    /** Moves the submitted effects to the actor's queue, and rejects those that are no longer valid. */
    void drainTo(EffectQueue queue) {
        for (var each = submitted.poll(); each != null; each = submitted.poll()) {
            admit(each, queue);
        }
    }

    private void admit(Submission each, EffectQueue queue) {
        var failure = handlerFailure;
        var lost = ownershipLoss();
        if (lost != null) {
            each.effect.refuse(EffectQueue.WRITE_FAILED, lost);
        } else if (each.step < firstValidStep) {
            each.effect.refuse(EffectQueue.WRITE_FAILED, cause());
        } else if (each.step == failedStep && failure != null) {
            each.effect.refuse(EffectQueue.HANDLER_FAILED, failure);
        } else {
            queue.add(appender.lastChange(), each.effect);
        }
    }

    private JournalException cause() {
        var latest = appender.failure();
        return Objects.requireNonNull(latest == null ? rejection : latest, "refusal");
    }
}
