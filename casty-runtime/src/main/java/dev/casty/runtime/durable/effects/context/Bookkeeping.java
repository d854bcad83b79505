package dev.casty.runtime.durable.effects.context;

import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.host.DeferredEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets confirmations, closings and expired marks share the actor's next journal entry, and runs what depends on them
 * when that entry is durable. They get an entry of their own only if the actor is quiet, which means that it has
 * written nothing else for a while, or if its activation ends. Confined to the actor's thread.
 *
 * <p>The delay counts from the last other entry, so the steps of a closing don't each wait for it again.
 */
public final class Bookkeeping {
    /** Less than a sender's lease, so that the journal doesn't report it as due meanwhile. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(8);
    /** Lets a quiet actor write a burst of bookkeeping as one entry. */
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Activation activation;
    private final ActivationTimer timer;
    private @Nullable Batch waiting;
    private @Nullable Runnable whenQuiet;
    private long quietFromNanos;
    private boolean isFlushing;

    Bookkeeping(Activation activation) {
        this.activation = activation;
        timer = ActivationTimer.approximate(activation, this::flushIfQuiet);
        quietFromNanos = activation.nanoTime();
    }

    /** Sets the one task that may add more bookkeeping to the entry of a quiet actor. */
    public void whenQuiet(Runnable task) {
        whenQuiet = task;
    }

    /** Ensures that the bookkeeping so far is written, even if the actor makes no further change. */
    public void writeLater() {
        if (!timer.isSet()) {
            timer.setWithin(Math.max(BATCH_NANOS, quietFromNanos - activation.nanoTime()));
        }
    }

    /** Runs a task in the actor's turn once the bookkeeping so far is durable, unless the activation ends before. */
    public void runWhenDurable(Runnable task) {
        batch().tasks.add(task);
    }

    /** Releases a reply once the bookkeeping so far is durable, or refuses it if that can't be written. */
    public void replyWhenDurable(DeferredEffect reply) {
        batch().replies.add(reply);
    }

    private Batch batch() {
        writeLater();
        if (waiting == null) {
            waiting = new Batch();
        }
        return waiting;
    }

    /** Called when an entry has been appended, which contains all bookkeeping so far. */
    public void entryAppended() {
        if (!isFlushing) {
            quietFromNanos = activation.nanoTime() + QUIET_NANOS;
        }
        if (waiting != null && activation.persistence.effects().isHolding() && !hasUnwritten()) {
            activation.hold(waiting);
            waiting = null;
        }
    }

    private boolean hasUnwritten() {
        var parts = activation.parts;
        return parts.hasOutbox() && parts.outbox().hasUnwritten()
                || parts.hasMarks() && parts.marks().hasUnwritten();
    }

    private void flushIfQuiet() {
        if (quietFromNanos - activation.nanoTime() <= 0) {
            if (whenQuiet != null) {
                whenQuiet.run();
            }
            flush();
        } else if (whenQuiet != null || waiting != null || hasUnwritten()) {
            writeLater();
        }
    }

    /** Makes the running task end with the bookkeeping's entry. */
    public void flush() {
        var batch = waiting;
        waiting = null;
        if (batch != null || hasUnwritten()) {
            isFlushing = true;
            activation.write(batch);
        }
    }

    void committed() {
        isFlushing = false;
    }

    /** Puts the bookkeeping into the activation's last entry, and settles the replies that wait for it. */
    void close(boolean isCurrent) {
        activation.parts.writeBookkeepingSoon();
        var batch = waiting;
        waiting = null;
        if (batch == null || batch.replies.isEmpty()) {
            return;
        }

        if (!isCurrent) {
            var cause = new JournalException("the state of " + activation.path + " has to be read again");
            batch.refuse("its change could not be written", cause);
        } else if (activation.persistence.effects().isHolding()) {
            activation.hold(batch);
        } else {
            activation.turn.commit(null, List.of(batch));
        }
    }

    /** The replies and tasks that wait for the same entry. */
    private final class Batch implements DeferredEffect {
        final List<DeferredEffect> replies = new ArrayList<>();
        final List<Runnable> tasks = new ArrayList<>();

        @Override
        public void release() {
            replies.forEach(DeferredEffect::releaseOrRefuse);
            if (!tasks.isEmpty()) {
                activation.runInTurn(() -> tasks.forEach(Runnable::run));
            }
        }

        @Override
        public void refuse(String reason, Throwable cause) {
            replies.forEach(each -> each.refuse(reason, cause));
        }
    }
}
