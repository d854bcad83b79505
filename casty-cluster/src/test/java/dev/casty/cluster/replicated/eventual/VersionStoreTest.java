package dev.casty.cluster.replicated.eventual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.replicated.versions.VectorVersion;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class VersionStoreTest {
    private static final long SECOND = 1_000_000_000;
    private static final String KEY = "one-3:/cart";

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final Disk disk = new Disk();
    private final VersionStore store = new VersionStore(disk, new SimulatedLoop(agenda), (key, millis) -> {});

    /** A journal whose disk can be full. */
    private static final class Disk implements OpenJournal {
        private final OpenJournal journal = new MemoryJournal().open();
        private boolean full;
        private int rejected;

        @Override
        public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
            if (full) {
                rejected++;
                receipt.failed(new JournalFullException("full", null));
            } else {
                journal.append(key, sequence, kind, payload, receipt);
            }
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return journal.readAsync(key);
        }

        @Override
        public Set<String> keys() {
            return journal.keys();
        }

        @Override
        public void close() {
            journal.close();
        }
    }

    private void change() {
        var replica = store.getOrCreate(KEY);
        var entry = new Entry(Entry.Kind.CHANGE, new byte[] {0, 1});
        replica.current = replica.current.with(entry, replica.current.version().incremented(1, agenda.now()));
        store.writeChange(KEY, replica, entry, CallbackReceipt.IGNORED);
    }

    private VectorVersion written() {
        return new VersionStore(disk, new SimulatedLoop(agenda), (key, millis) -> {})
                .getOrCreate(KEY)
                .current
                .version();
    }

    @Test
    void writesToAFullDiskAreRetriedPeriodicallyUntilTheySucceed() {
        change();
        disk.full = true;
        change();
        agenda.runUntil(SECOND);
        assertThat(disk.rejected).isBetween(3, 12);

        disk.full = false;
        agenda.runUntil(2 * SECOND);

        assertThat(written()).isEqualTo(store.getOrCreate(KEY).current.version());
    }

    @Test
    void theFirstFailedWriteIsRetriedImmediately() {
        change();
        disk.full = true;
        change();
        disk.full = false;
        agenda.runUntil(1);

        assertThat(written()).isEqualTo(store.getOrCreate(KEY).current.version());
    }
}
