package dev.casty.testkit;

import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.SharedJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.testkit.scheduler.SimulationScheduler;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Wraps a journal to simulate a disk that can be full or slow, lose pending writes in a crash, and be backed up. */
final class SimulatedDisk implements Journal {
    private final SimulationScheduler scheduler;
    private final Journal journal;
    private @Nullable Opened opened;
    private boolean full;
    private long minLatencyNanos;
    private long maxLatencyNanos;
    private long writes;
    private long writesAllowed = Long.MAX_VALUE;
    private boolean storesLastWrite;

    SimulatedDisk(SimulationScheduler scheduler, Journal journal) {
        this.scheduler = scheduler;
        this.journal = journal;
    }

    void setFull(boolean on) {
        full = on;
    }

    /** Sets the range of write latency per entry. */
    void setLatency(long minNanos, long maxNanos) {
        minLatencyNanos = minNanos;
        maxLatencyNanos = maxNanos;
    }

    /** Runs code that blocks on its own writes. Virtual time can't advance meanwhile, so they must be immediate. */
    <T> T withoutLatency(Supplier<T> blocking) {
        long min = minLatencyNanos;
        long max = maxLatencyNanos;
        setLatency(0, 0);
        try {
            return blocking.get();
        } finally {
            setLatency(min, max);
        }
    }

    /**
     * Makes the disk stall at a write, counted from now, as if the process were about to be killed: that write is never acknowledged, and no
     * later one is stored.
     */
    void stallAt(long write, boolean isStored) {
        writesAllowed = writes + write - 1;
        storesLastWrite = isStored;
    }

    boolean hasStalled() {
        return writes > writesAllowed;
    }

    /** Discards pending writes, as when the process is killed. */
    void crash() {
        writesAllowed = Long.MAX_VALUE;
        if (opened != null) {
            opened.crash();
        }
    }

    /** Returns a new disk with the same contents. This disk must not be open. */
    SimulatedDisk copy() {
        var copy = new MemoryJournal();
        // The in-memory journal writes synchronously, so there is nothing to wait for.
        var receipt = CallbackReceipt.ifFailed(cause -> {
            throw cause;
        });
        try (var from = journal.open();
                var to = copy.open()) {
            for (var key : from.keys()) {
                long number = 0;
                for (var each : from.read(key).entries()) {
                    to.append(key, ++number, each.kind(), each.payload(), receipt);
                }
            }
        }
        return new SimulatedDisk(scheduler, copy);
    }

    /** Returns this disk as the journal of a single process, which treats a shared journal differently. */
    Journal forSingleProcess() {
        if (!(journal instanceof SharedJournal shared)) {
            return this;
        }
        return new SharedJournal() {
            @Override
            public OpenJournal open() {
                return SimulatedDisk.this.open();
            }

            @Override
            public OpenSharedJournal openShared() {
                return shared.openShared();
            }

            @Override
            public boolean supportsBothModes() {
                return shared.supportsBothModes();
            }
        };
    }

    @Override
    public OpenJournal open() {
        var opening = new Opened(journal.open());
        opened = opening;
        return opening;
    }

    private final class Opened extends ForwardingJournal implements CommitJournal {
        private final OpenJournal journal;
        /** The time at which the last pending write completes. Writes complete in order. */
        private long idleAt;

        private boolean crashed;

        Opened(OpenJournal journal) {
            super(journal);
            this.journal = journal;
        }

        void crash() {
            crashed = true;
            journal.close();
        }

        @Override
        public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
            CommitJournal.super.append(key, sequence, kind, payload, receipt);
        }

        /** Leaves drafts unfinished, so that later changes can be coalesced into them while they wait. */
        @Override
        public void commit(Commit commit) {
            if (full) {
                var key = commit.entries().getFirst().key();
                commit.receipt().failed(new JournalFullException("the disk has no space for an entry of " + key, null));
                return;
            }
            whenIdle(scheduler.between(minLatencyNanos, maxLatencyNanos), () -> {
                if (mayWrite()) {
                    var written = hasStalled() ? commit.sealed().withReceipt(CallbackReceipt.IGNORED) : commit;
                    written.submitTo(journal);
                }
            });
        }

        private boolean mayWrite() {
            writes++;
            if (hasStalled()) {
                scheduler.wakeDriver();
            }
            return !hasStalled() || (storesLastWrite && writes == writesAllowed + 1);
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return afterAppends(() -> journal.readAsync(key));
        }

        private <T> CompletableFuture<T> afterAppends(Supplier<CompletableFuture<T>> query) {
            if (isIdle(0)) {
                return query.get();
            }
            var result = new CompletableFuture<T>();
            whenIdle(0, () -> Completions.forward(query.get(), result));
            return result;
        }

        private boolean isIdle(long nanos) {
            return nanos == 0 && idleAt <= scheduler.now();
        }

        /** Runs an operation with the given latency, after all earlier operations. */
        private void whenIdle(long nanos, Runnable operation) {
            if (isIdle(nanos)) {
                operation.run();
                return;
            }
            // The extra nanosecond preserves order, because simultaneous events run in random order.
            idleAt = Math.max(idleAt, scheduler.now()) + nanos + 1;
            scheduler.schedule(idleAt - scheduler.now(), () -> {
                if (!crashed) {
                    operation.run();
                }
            });
        }

        @Override
        public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
            return afterAppends(() -> journal.due(nowMillis, againMillis, max));
        }
    }
}
