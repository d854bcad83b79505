package dev.casty.tests.collections;

import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A journal in memory that counts what is written to it. */
final class MeteredJournal implements Journal {

    final AtomicLong changeBytes = new AtomicLong();
    final AtomicLong snapshotBytes = new AtomicLong();
    private final MemoryJournal memory = new MemoryJournal();

    void reset() {
        changeBytes.set(0);
        snapshotBytes.set(0);
    }

    @Override
    public OpenJournal open() {
        var delegate = memory.open();
        return new OpenJournal() {
            @Override
            public CompletableFuture<Stored> readAsync(String key) {
                return delegate.readAsync(key);
            }

            @Override
            public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
                (kind == Entry.Kind.SNAPSHOT ? snapshotBytes : changeBytes).addAndGet(payload.length);
                delegate.append(key, sequence, kind, payload, receipt);
            }

            @Override
            public Set<String> keys() {
                return delegate.keys();
            }

            @Override
            public void close() {
                delegate.close();
            }
        };
    }
}
