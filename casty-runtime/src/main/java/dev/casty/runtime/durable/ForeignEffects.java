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
 * What other threads do in a durable actor's name: they use a {@code ReplyTo}, or complete a stage. It counts as done at the step in which it was given:
 * while a handler runs, it is the handler's.
 *
 * <p>For the actor's own thread, but for {@link #whenSafe}.
 */
final class ForeignEffects {
    private final String key;
    private final OpenJournal journal;
    private final JournalAppender appends;
    /** Has the actor {@linkplain #admitTo admit} what was given, soon. */
    private final Runnable tellActor;

    /** Odd while a handler or hook runs; goes up at its beginning and its end. Written by the actor's own thread alone. */
    private volatile long step;
    /** Whether the actor has stopped or left memory, and looks at nothing here any more. */
    private volatile boolean over;
    /** Whether the handler waits in an ask, before which all changes were safe. */
    private volatile boolean away;
    /** What was given before this step may rely on changes that were refused. */
    private volatile long firstStep;
    /** Why they were. */
    private volatile @Nullable JournalException refusal;
    /** The last handler that failed, and with what. */
    private long failedStep;

    private @Nullable Throwable failedWith;

    /** What the actor has not looked at. */
    private final Queue<GivenEffect> given = new ConcurrentLinkedQueue<>();

    ForeignEffects(String key, OpenJournal journal, JournalAppender appends, Runnable tellActor) {
        this.key = key;
        this.journal = journal;
        this.appends = appends;
        this.tellActor = tellActor;
    }

    // ---- what the actor does meanwhile

    /** A handler or hook begins, or ends. */
    void nextStep() {
        nextStep(1);
    }

    private void nextStep(int by) {
        long next = step + by;
        step = next;
    }

    /** Whether a handler or hook runs. */
    boolean isHandling() {
        return isHandling(step);
    }

    private static boolean isHandling(long step) {
        return (step & 1) != 0;
    }

    /** The handler that runs has failed. */
    void fail(Throwable cause) {
        failedStep = step;
        failedWith = cause;
    }

    /** Whether the handler waits for another actor, all changes before it being safe. */
    void away(boolean now) {
        away = now;
    }

    /** Changes were refused, and what was given by now may rely on them. */
    void refused(JournalException cause) {
        refusal = cause;
        nextStep(2);
        firstStep = step;
    }

    /** The actor has stopped, or left memory: whoever gives something from now on sees that. */
    void end() {
        over = true;
        VarHandle.fullFence();
    }

    /** Why the state is not here any more; null if it is. Any thread. */
    @Nullable
    JournalException lost() {
        return journal.lost(key);
    }

    // ---- what others give

    /** See {@link HeldEffects#whenSafe}. */
    void whenSafe(Effect effect) {
        long now = step;
        // In this order, and the step once more: what comes after a refused change counts anew.
        if (!isHandling(now) && appends.changed() <= appends.safe() && now == step && lost() == null) {
            effect.release();
            return;
        }
        var mine = new GivenEffect(now, effect);
        given.add(mine);
        boolean allWasSafe = away;
        if (!allWasSafe && !over) {
            tellActor.run();
        } else if (given.remove(mine)) {
            // The actor can't look now, or not any more.
            var lost = lost();
            if (lost != null) {
                effect.refuse(EffectQueue.UNWRITTEN, lost);
            } else if (mine.step() >= firstStep && (allWasSafe || appends.changed() <= appends.safe())) {
                effect.release();
            } else {
                effect.refuse(EffectQueue.UNWRITTEN, cause());
            }
        }
    }

    /** Lets the actor's queue have what was given, or refuses it. */
    void admitTo(EffectQueue queue) {
        for (var each = given.poll(); each != null; each = given.poll()) {
            admit(each, queue);
        }
    }

    private void admit(GivenEffect each, EffectQueue queue) {
        var failure = failedWith;
        var lost = lost();
        if (lost != null) {
            each.effect().refuse(EffectQueue.UNWRITTEN, lost);
        } else if (each.step() < firstStep) {
            each.effect().refuse(EffectQueue.UNWRITTEN, cause());
        } else if (each.step() == failedStep && failure != null) {
            each.effect().refuse(EffectQueue.HANDLER_FAILED, failure);
        } else {
            queue.add(appends.changed(), each.effect());
        }
    }

    private JournalException cause() {
        var latest = appends.failure();
        return Objects.requireNonNull(latest == null ? refusal : latest, "refusal");
    }
}
