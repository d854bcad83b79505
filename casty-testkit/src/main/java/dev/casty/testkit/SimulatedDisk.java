package dev.casty.testkit;
import dev.casty.runtime.journal.ForwardingJournal;

import dev.casty.journal.Draft;
import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.Obstacle;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.JournalWrite;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A journal of a simulation whose disk can be full or slow, and can be replaced by an older copy. */
final class SimulatedDisk implements Journal {
    private final SimulationScheduler scheduler;
    private final Journal journal;
    private @Nullable Opened opened;
    private boolean full;
    private long leastNanos;
    private long mostNanos;

    SimulatedDisk(SimulationScheduler scheduler, Journal journal) {
        this.scheduler = scheduler;
        this.journal = journal;
    }

    static SimulatedDisk empty(SimulationScheduler scheduler) {
        return new SimulatedDisk(scheduler, new MemoryJournal());
    }

    void full(boolean on) {
        full = on;
    }

    /** Lets each entry take a time between these two until it is written. */
    void slow(long least, long most) {
        leastNanos = least;
        mostNanos = most;
    }

    /** The process that writes here is killed: what waits to be written is lost. */
    void crash() {
        if (opened != null) {
            opened.crash();
        }
    }

    /** Another disk with the same on it. Nobody may have this one open. */
    SimulatedDisk copy() {
        var copy = new MemoryJournal();
        try (var from = journal.open();
                var to = copy.open()) {
            for (var key : from.keys()) {
                long number = 0;
                for (var each : from.read(key).entries()) {
                    to.append(key, ++number, each.kind(), each.payload(), new Copied());
                }
            }
        }
        return new SimulatedDisk(scheduler, copy);
    }

    private static final class Copied implements Receipt {
        @Override
        public void safe() {
            // In memory it is at once.
        }

        @Override
        public void failed(JournalException cause) {
            throw cause;
        }
    }

    @Override
    public OpenJournal open() {
        var opening = new Opened(journal.open());
        opened = opening;
        return opening;
    }

    private final class Opened extends ForwardingJournal {
        private final OpenJournal journal;
        /** When the last entry is written: they are in the order in which they came. */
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
            if (full) {
                receipt.failed(new JournalFullException("there is no room for an entry of " + key, null));
            } else {
                whenIdle(
                        scheduler.between(leastNanos, mostNanos),
                        () -> journal.append(key, sequence, kind, payload, receipt));
            }
        }

        /** As it is, so that later changes can join it while it waits. */
        @Override
        public void append(String key, long sequence, Draft change) {
            if (full) {
                change.failed(new JournalFullException("there is no room for an entry of " + key, null));
            } else {
                whenIdle(scheduler.between(leastNanos, mostNanos), () -> journal.append(key, sequence, change));
            }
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
            whenIdle(0, () -> {
                var unused = query.get().whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
            });
            return result;
        }

        private boolean isIdle(long nanos) {
            return nanos == 0 && idleAt <= scheduler.now();
        }

        /** Does something that takes so long, once everything before it is done. */
        private void whenIdle(long nanos, Runnable what) {
            if (isIdle(nanos)) {
                what.run();
                return;
            }
            // One more, so that what ends at one time does not end in any order.
            idleAt = Math.max(idleAt, scheduler.now()) + nanos + 1;
            scheduler.schedule(idleAt - scheduler.now(), () -> {
                if (!crashed) {
                    what.run();
                }
            });
        }

        @Override
        public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
            return afterAppends(() -> journal.due(nowMillis, againMillis, max));
        }
    }
}
