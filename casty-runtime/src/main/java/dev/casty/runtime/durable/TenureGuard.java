package dev.casty.runtime.durable;

import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.storage.tenure.Tenure;
import java.util.concurrent.TimeUnit;

/**
 * Admits one actor's turns to the journal's {@link Tenure}, and remembers in which one its state was last known to be
 * current. Confined to the actor's thread.
 */
final class TenureGuard {
    /** How soon a waiting actor notices that the journal has stopped. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Tenure tenure;
    private final String path;
    private final OpenJournal journal;
    private final Dispatcher dispatcher;
    private long entered = Tenure.NONE;
    private long validIn = Tenure.NONE;
    private long lastGuardedChange;
    private Tenure.Pin pin = Tenure.Pin.NONE;

    TenureGuard(Tenure tenure, String path, OpenJournal journal, Dispatcher dispatcher) {
        this.tenure = tenure;
        this.path = path;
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
        if (entered == Tenure.NONE || !tenure.isOpen(entered, this, path)) {
            leave();
            entered = tenure.tryEnter(this, path);
        }
        if (entered == Tenure.NONE) {
            await();
        }
        return entered == validIn;
    }

    private void await() {
        var thread = Thread.currentThread();
        Runnable wakeUp = () -> dispatcher.unpark(thread);
        tenure.beginWait(wakeUp);
        try {
            while ((entered = tenure.tryEnter(this, path)) == Tenure.NONE) {
                checkCanWait(thread);
                dispatcher.park(CHECK_NANOS);
            }
        } finally {
            tenure.endWait(wakeUp);
        }
    }

    private void checkCanWait(Thread thread) {
        var lost = journal.lost(path);
        if (lost != null) {
            throw lost;
        } else if (thread.isInterrupted()) {
            throw new JournalUnavailableException(
                    path + " was interrupted while another instance had the journal", null);
        }
    }

    /** Ends a turn, given the number of the actor's last change. */
    void endTurn(long lastChange, Tenure.Pin next) {
        if (pin != next) {
            pin = next;
            tenure.pin(this, path, pin);
        }
        if (entered != Tenure.NONE) {
            lastGuardedChange = lastChange;
            leave();
        }
    }

    /** See {@link Tenure#isBusyElsewhere}. Thread-safe. */
    boolean isBusyElsewhere() {
        return tenure.isBusyElsewhere(this, path);
    }

    boolean isInTurn() {
        return entered != Tenure.NONE;
    }

    /** Whether the entries after this number were all written without entering, as bookkeeping is. */
    boolean areUnguardedAfter(long entry) {
        return lastGuardedChange <= entry;
    }

    private void leave() {
        if (entered != Tenure.NONE) {
            entered = Tenure.NONE;
            tenure.leave(this);
        }
    }
}
