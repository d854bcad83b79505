package dev.casty.runtime.durable;

import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.storage.commit.Tenure;
import java.util.concurrent.TimeUnit;

/**
 * Admits one actor's turns to the journal's {@link Tenure}, and remembers in which one its state was last known to be
 * current. Confined to the actor's thread.
 */
final class TenureGuard {
    /** How soon a waiting actor notices that another one has begun to wait for it. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Tenure tenure;
    private final PersistentActor actor;
    private final OpenJournal journal;
    private final Dispatcher dispatcher;
    private long entered = Tenure.NONE;
    private long validIn = Tenure.NONE;

    TenureGuard(Tenure tenure, PersistentActor actor, OpenJournal journal, Dispatcher dispatcher) {
        this.tenure = tenure;
        this.actor = actor;
        this.journal = journal;
        this.dispatcher = dispatcher;
    }

    long validIn() {
        return validIn;
    }

    /** Must be called just before a read of the state starts. */
    void beforeRead() {
        validIn = tenure.current();
    }

    /** Records that the state has been compared with the journal since {@link #enter}. */
    void validated() {
        validIn = entered;
    }

    /** Whether another process may have changed the state. */
    boolean isInDoubt() {
        return validIn == Tenure.NONE || validIn != tenure.current();
    }

    /**
     * Blocks until this process has the journal, and returns whether the state is known to be current.
     *
     * @throws dev.casty.journal.JournalException if the journal has stopped, or the thread is interrupted
     */
    boolean enter() {
        if (entered == Tenure.NONE || !tenure.isOpen(entered)) {
            leave();
            entered = tenure.tryEnter(false);
        }
        if (entered == Tenure.NONE) {
            await();
        }
        return entered == validIn;
    }

    private void await() {
        var thread = Thread.currentThread();
        tenure.beginWait(() -> dispatcher.unpark(thread));
        try {
            while ((entered = tenure.tryEnter(tenure.current() != Tenure.NONE && actor.isAwaitedByDurableActor()))
                    == Tenure.NONE) {
                checkCanWait(thread);
                dispatcher.park(CHECK_NANOS);
            }
        } finally {
            tenure.endWait();
        }
    }

    private void checkCanWait(Thread thread) {
        var lost = journal.lost(actor.path());
        if (lost != null) {
            throw lost;
        } else if (thread.isInterrupted()) {
            throw new JournalUnavailableException(
                    actor.path() + " was interrupted while another instance had the journal", null);
        }
    }

    void leave() {
        if (entered != Tenure.NONE) {
            entered = Tenure.NONE;
            tenure.leave();
        }
    }
}
