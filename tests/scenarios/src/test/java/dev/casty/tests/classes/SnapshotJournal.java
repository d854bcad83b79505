package dev.casty.tests.classes;

import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A journal in memory that controls how often actors write snapshots, and counts the entries that they recover. */
final class SnapshotJournal implements Journal {
    /** A snapshot follows as soon as the changes are larger than the state. */
    static final int OFTEN = 0;

    /** Just below the threshold from which a small state is also compacted when its actor is passivated. */
    static final int RARELY = 4095;

    final AtomicInteger recoveredSnapshots = new AtomicInteger();
    final AtomicInteger recoveredChanges = new AtomicInteger();

    private final MemoryJournal memory = new MemoryJournal();
    private final int thresholdBytes;

    SnapshotJournal(int thresholdBytes) {
        this.thresholdBytes = thresholdBytes;
    }

    @Override
    public OpenJournal open() {
        var delegate = memory.open();
        return new OpenJournal() {
            @Override
            public CompletableFuture<Stored> readAsync(String key) {
                var stored = delegate.read(key);
                for (var each : stored.entries()) {
                    (each.kind() == Entry.Kind.SNAPSHOT ? recoveredSnapshots : recoveredChanges).incrementAndGet();
                }
                return CompletableFuture.completedFuture(stored);
            }

            @Override
            public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
                delegate.append(key, sequence, kind, payload, receipt);
            }

            @Override
            public int snapshotThresholdBytes() {
                return thresholdBytes;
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
