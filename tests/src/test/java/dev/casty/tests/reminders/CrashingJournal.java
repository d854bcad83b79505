package dev.casty.tests.reminders;

import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A journal that simulates a process crash at a given entry. The caller can't tell whether that entry was written. */
public final class CrashingJournal implements Journal {
    private final MemoryJournal disk;
    private int entriesLeft;
    private final boolean isLastWritten;

    /** Creates a journal that crashes at entry number {@code entriesLeft}, counting from 1. */
    public CrashingJournal(MemoryJournal disk, int entriesLeft, boolean isLastWritten) {
        this.disk = disk;
        this.entriesLeft = entriesLeft;
        this.isLastWritten = isLastWritten;
    }

    public boolean hasCrashed() {
        return entriesLeft <= 0;
    }

    @Override
    public OpenJournal open() {
        return new Opened(disk.open());
    }

    private static final class IgnoredReceipt implements Receipt {
        @Override
        public void safe() {
            // The process has crashed, so there is no caller to notify.
        }

        @Override
        public void failed(JournalException cause) {
            // The process has crashed, so there is no caller to notify.
        }
    }

    private final class Opened implements OpenJournal {
        private final OpenJournal opened;

        Opened(OpenJournal opened) {
            this.opened = opened;
        }

        @Override
        public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
            entriesLeft--;
            if (entriesLeft > 0) {
                opened.append(key, sequence, kind, payload, receipt);
                return;
            }
            if (entriesLeft == 0 && isLastWritten) {
                opened.append(key, sequence, kind, payload, new IgnoredReceipt());
            }
            receipt.failed(new JournalException("the process has died"));
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return hasCrashed()
                    ? CompletableFuture.failedFuture(new JournalException("the process has died"))
                    : opened.readAsync(key);
        }

        @Override
        public boolean wakesActors() {
            return true;
        }

        @Override
        public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
            return hasCrashed()
                    ? CompletableFuture.completedFuture(Due.NOTHING)
                    : opened.due(nowMillis, againMillis, max);
        }

        @Override
        public Set<String> keys() {
            return opened.keys();
        }

        @Override
        public void close() {
            opened.close();
        }
    }
}
