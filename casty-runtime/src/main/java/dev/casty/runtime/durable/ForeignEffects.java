package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.host.Effect;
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
 * <p>Confined to the actor's thread, except for {@link #whenSafe}.
 */
final class ForeignEffects {
    private final String key;
    private final OpenJournal journal;
    private final JournalAppender appends;
    /** Asks the actor to {@linkplain #admitTo drain} the submitted effects soon. */
    private final Runnable tellActor;

    /** Incremented when a handler or hook starts and ends, so it is odd while one runs. Only the actor writes it. */
    private volatile long step;
    /** Whether the actor has stopped or been passivated, and no longer drains the queue. */
    private volatile boolean over;
    /** Whether the handler is blocked in an ask, with all earlier changes durable. */
    private volatile boolean away;
    /** Effects submitted before this step may depend on changes that the journal rejected. */
    private volatile long firstStep;
    /** The cause of that rejection. */
    private volatile @Nullable JournalException refusal;
    /** The step of the last handler that failed. */
    private long failedStep;

    private @Nullable Throwable failedWith;

    private final Queue<Submission> given = new ConcurrentLinkedQueue<>();

    /** An effect and the step in which it was submitted. Not a record, because it is compared by identity. */
    private static final class Submission {
        final long step;
        final Effect effect;

        Submission(long step, Effect effect) {
            this.step = step;
            this.effect = effect;
        }
    }

    ForeignEffects(String key, OpenJournal journal, JournalAppender appends, Runnable tellActor) {
        this.key = key;
        this.journal = journal;
        this.appends = appends;
        this.tellActor = tellActor;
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
        failedWith = cause;
    }

    void away(boolean now) {
        away = now;
    }

    /** Records that the journal has rejected changes, which invalidates all effects submitted so far. */
    void refused(JournalException cause) {
        refusal = cause;
        nextStep(2);
        firstStep = step;
    }

    /** Records that the actor has stopped or been passivated, visibly to every thread that submits an effect later. */
    void end() {
        over = true;
        VarHandle.fullFence();
    }

    /** Returns why this node no longer owns the state, or null if it still does. Thread-safe. */
    @Nullable
    JournalException lost() {
        return journal.lost(key);
    }

    // ---- effects from other threads

    /** See {@link HeldEffects#whenSafe}. */
    void whenSafe(Effect effect) {
        long now = step;
        // The order of the reads matters. The step is read again because entry numbers are reused after a rejection.
        if (!isHandling(now) && appends.changed() <= appends.safe() && now == step && lost() == null) {
            effect.release();
            return;
        }
        var mine = new Submission(now, effect);
        given.add(mine);
        boolean allWasSafe = away;
        if (!allWasSafe && !over) {
            tellActor.run();
        } else if (given.remove(mine)) {
            // The actor is blocked or has ended, so this thread decides.
            var lost = lost();
            if (lost != null) {
                effect.refuse(EffectQueue.UNWRITTEN, lost);
            } else if (mine.step >= firstStep && (allWasSafe || appends.changed() <= appends.safe())) {
                effect.release();
            } else {
                effect.refuse(EffectQueue.UNWRITTEN, cause());
            }
        }
    }

    /** Moves the submitted effects to the actor's queue, and rejects those that are no longer valid. */
    void admitTo(EffectQueue queue) {
        for (var each = given.poll(); each != null; each = given.poll()) {
            admit(each, queue);
        }
    }

    private void admit(Submission each, EffectQueue queue) {
        var failure = failedWith;
        var lost = lost();
        if (lost != null) {
            each.effect.refuse(EffectQueue.UNWRITTEN, lost);
        } else if (each.step < firstStep) {
            each.effect.refuse(EffectQueue.UNWRITTEN, cause());
        } else if (each.step == failedStep && failure != null) {
            each.effect.refuse(EffectQueue.HANDLER_FAILED, failure);
        } else {
            queue.add(appends.changed(), each.effect);
        }
    }

    private JournalException cause() {
        var latest = appends.failure();
        return Objects.requireNonNull(latest == null ? refusal : latest, "refusal");
    }
}
