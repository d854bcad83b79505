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
 *
 * <p>An actor that has changed again soon after becoming quiet is <i>patient</i>: the bookkeeping of its
 * {@link DeferredSequences} waits for up to a minute.
 */
public final class Bookkeeping {
    /** Less than a sender's lease, so that the journal doesn't report it as due meanwhile. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(8);
    /** How long a patient actor waits for its next change. */
    private static final long PATIENT_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Lets a quiet actor write a burst of bookkeeping as one entry. */
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Activation activation;
    private final ActivationTimer timer;
    private @Nullable Batch waiting;
    private @Nullable Sender sender;
    private long changedNanos;
    private boolean isPatient;
    private boolean isFlushing;

    /** The actor's outbox, as a source of bookkeeping. */
    public interface Sender {
        /** Extends the lease and returns true if all of the outbox's bookkeeping may go on waiting. */
        boolean tryToWait();

        /** May add more bookkeeping to the entry that a quiet actor is about to write. */
        void becameQuiet();
    }

    Bookkeeping(Activation activation) {
        this.activation = activation;
        timer = ActivationTimer.approximate(activation, this::flushIfQuiet);
        changedNanos = activation.nanoTime() - PATIENT_NANOS;
    }

    public void setSender(Sender sender) {
        this.sender = sender;
    }

    public boolean isPatient() {
        return isPatient;
    }

    /** Whether the actor has changed within the last minute, and won't be passivated while bookkeeping waits. */
    public boolean isInRegularUse() {
        return nanosSinceChange() < PATIENT_NANOS
                && activation.host.idleNanos() >= 2 * PATIENT_NANOS
                && activation.persistence.exists();
    }

    private long nanosSinceChange() {
        return activation.nanoTime() - changedNanos;
    }

    private void checkWhenQuiet() {
        timer.setWithin(Math.max(BATCH_NANOS, QUIET_NANOS - nanosSinceChange()));
    }

    /** Ensures that the bookkeeping so far is written, even if the actor makes no further change. */
    public void writeLater() {
        if (!timer.isSet()) {
            checkWhenQuiet();
        }
    }

    /** Runs a task in the actor's turn once the bookkeeping so far is durable, unless the activation ends before. */
    public void runWhenDurable(Runnable task) {
        batch().tasks.add(task);
    }

    /** Releases a reply once the bookkeeping so far is durable, or refuses it if that can't be written. */
    public void replyWhenDurable(DeferredEffect reply, boolean isDeferred) {
        var batch = batch();
        batch.replies.add(reply);
        batch.isDeferred &= isDeferred;
        if (isPatient && !isDeferred) {
            checkWhenQuiet();
        }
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
            long now = activation.nanoTime();
            if (now - changedNanos >= QUIET_NANOS) {
                isPatient = isInRegularUse()
                        && activation.wakeHolds() != null
                        && !activation.isSaga()
                        && !activation.isRelay();
            }
            changedNanos = now;
        }
        if (waiting != null && activation.turn.phase().isOpen() && !hasUnwritten()) {
            activation.hold(waiting);
            waiting = null;
        }
    }

    private boolean hasUnwritten() {
        var parts = activation.parts;
        return (parts.hasOutbox() && parts.outbox().hasUnwritten())
                || (parts.hasMarks() && parts.marks().hasUnwritten());
    }

    private void flushIfQuiet() {
        if (sender == null && waiting == null && !hasUnwritten()) {
            return;
        }
        // Also before the actor is quiet, because only deliveries renew the lease.
        boolean waits = isPatient && isInRegularUse() && (sender == null || sender.tryToWait());
        if (nanosSinceChange() < QUIET_NANOS) {
            checkWhenQuiet();
        } else if (waits) {
            timer.setWithin(Math.min(QUIET_NANOS, PATIENT_NANOS - nanosSinceChange()));
            if (waiting != null && !waiting.isDeferred) {
                flush();
            }
        } else {
            if (sender != null) {
                sender.becameQuiet();
            }
            flush();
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
        } else if (activation.turn.phase().isOpen()) {
            activation.hold(batch);
        } else {
            activation.turn.commit(null, List.of(batch));
        }
    }

    /** The replies and tasks that wait for the same entry. */
    private final class Batch implements DeferredEffect {
        final List<DeferredEffect> replies = new ArrayList<>();
        final List<Runnable> tasks = new ArrayList<>();
        boolean isDeferred = true;

        @Override
        public void release() {
            replies.forEach(DeferredEffect::releaseOrRefuse);
            if (!tasks.isEmpty()) {
                activation.runBetweenMessages(() -> tasks.forEach(Runnable::run));
            }
        }

        @Override
        public void refuse(String reason, Throwable cause) {
            replies.forEach(each -> each.refuse(reason, cause));
        }
    }
}
