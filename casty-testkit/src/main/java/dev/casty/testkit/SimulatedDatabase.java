package dev.casty.testkit;

import dev.casty.journal.Due;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.SharedJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.SharedCommitJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.testkit.scheduler.SimulationScheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a database that holds the shared journal of a cluster. Each node has a connection that delivers requests
 * and responses in order, with latency. A disconnect drops traffic in flight, so a node may never learn that a write
 * succeeded, and a delayed request may arrive after it has timed out.
 */
final class SimulatedDatabase {
    private static final long MIN_DELAY_NANOS = 100_000;
    private static final long MAX_DELAY_NANOS = 1_000_000;
    private static final long MAX_STALL_NANOS = 8_000_000_000L;
    private static final long TIMEOUT_NANOS = 2_000_000_000;

    private final SharedMemoryJournal journal;
    private final SimulationScheduler scheduler;
    private final SplittableRandom random;
    private final Set<Integer> disconnected = new HashSet<>();
    /** The arrival time of the last request or response on each node's connection. */
    private final Map<Integer, Long> arrivals = new HashMap<>();

    private @Nullable SharedMemoryJournal backup;
    private boolean isDown;
    private double stallProbability;
    private long serviceNanos;

    SimulatedDatabase(SimulationScheduler scheduler, SplittableRandom random) {
        this(scheduler, random, new SharedMemoryJournal());
    }

    private SimulatedDatabase(SimulationScheduler scheduler, SplittableRandom random, SharedMemoryJournal journal) {
        this.journal = journal;
        this.scheduler = scheduler;
        this.random = random;
    }

    /** Stops or resumes the database. Its data is preserved. */
    void setDown(boolean on) {
        isDown = on;
    }

    /** Sets the fraction of requests and responses that are delayed for seconds, along with the traffic after them. */
    void setStallProbability(double probability) {
        stallProbability = probability;
    }

    /** Sets the time that the database spends on each request of a node before it starts the next. */
    void setServiceTime(long nanos) {
        serviceNanos = nanos;
    }

    /** Disconnects or reconnects a node. */
    void cut(int node, boolean on) {
        if (on) {
            disconnected.add(node);
        } else {
            disconnected.remove(node);
        }
    }

    /** Keeps a copy of the present contents. */
    void backUp() {
        backup = journal.copy();
    }

    /** Returns the stored data, without the simulated connections to it. */
    SharedMemoryJournal contents() {
        return journal;
    }

    /** Returns a second database with the present contents, as from a dump. */
    SimulatedDatabase copy() {
        return new SimulatedDatabase(scheduler, random.split(), journal.copy());
    }

    /** Loses every commit since the copy was kept. */
    void restore() {
        if (backup == null) {
            throw new IllegalStateException("there is no copy to restore: call keepSharedJournal() first");
        }
        journal.restore(backup);
    }

    /** Returns the journal for a node's configuration. */
    SharedJournal journalOf(int node) {
        return new SharedJournal() {
            @Override
            public OpenJournal open() {
                return journal.open();
            }

            @Override
            public OpenSharedJournal openShared() {
                return new Connection(node, journal.openShared());
            }

            @Override
            public boolean supportsBothModes() {
                return true;
            }
        };
    }

    private boolean isCut(int node) {
        return isDown || disconnected.contains(node);
    }

    private void transmit(int node, long work, Runnable onArrival) {
        long delay = MIN_DELAY_NANOS + random.nextLong(MAX_DELAY_NANOS - MIN_DELAY_NANOS);
        if (random.nextDouble() < stallProbability) {
            delay += random.nextLong(MAX_STALL_NANOS);
        }
        long arrival = arrivals.merge(node, scheduler.now() + delay, (last, next) -> Math.max(last + 1, next) + work);
        scheduler.schedule(arrival - scheduler.now(), () -> {
            if (!isCut(node)) {
                onArrival.run();
            }
        });
    }

    private final class Connection implements SharedCommitJournal, ReadModels {
        private final int node;
        private final OpenSharedJournal delegate;
        /** A node learns of a new generation from the first answer in it, as if it had to reconnect. */
        private long generation;

        Connection(int node, OpenSharedJournal delegate) {
            this.node = node;
            this.delegate = delegate;
            generation = delegate.generation();
        }

        private <T> CompletableFuture<T> call(Consumer<CompletableFuture<T>> request) {
            var response = new CompletableFuture<T>();
            long sentIn = generation;
            transmit(node, serviceNanos, () -> {
                var result = new CompletableFuture<T>();
                long answeredIn = delegate.generation();
                if (sentIn == answeredIn) {
                    request.accept(result);
                } else {
                    result.completeExceptionally(new JournalUnavailableException("the database was restored", null));
                }
                var _ = result.whenComplete((value, failure) -> transmit(node, 0, () -> {
                    generation = answeredIn;
                    Completions.forward(result, response);
                }));
            });
            scheduler.scheduleCheck(
                    TIMEOUT_NANOS,
                    Long.MAX_VALUE,
                    () -> response.completeExceptionally(
                            new JournalUnavailableException("the database did not answer in time", null)));
            return response;
        }

        @Override
        public void commit(Commit commit) {
            var sent = commit.sealed();
            var receipt = commit.receipt();
            CompletableFuture<Boolean> written = call(result ->
                    sent.withReceipt(CallbackReceipt.completing(result)).submitTo(delegate));
            var _ = written.whenComplete((_, failure) -> {
                if (failure instanceof JournalException cause) {
                    receipt.failed(cause);
                } else {
                    receipt.safe();
                }
            });
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return call(result -> Completions.forward(delegate.readAsync(key), result));
        }

        @Override
        public long generation() {
            return generation;
        }

        @Override
        public CompletableFuture<Long> fence(int range, long token) {
            return call(result -> Completions.forward(delegate.fence(range, token), result));
        }

        @Override
        public CompletableFuture<List<String>> keys(Set<Integer> ranges) {
            return call(result -> Completions.forward(delegate.keys(ranges), result));
        }

        @Override
        public CompletableFuture<Due> due(Set<Integer> ranges, long nowMillis, long againMillis, int max) {
            return call(result -> Completions.forward(delegate.due(ranges, nowMillis, againMillis, max), result));
        }

        @Override
        public Set<String> keys() {
            return delegate.keys();
        }

        @Override
        public CompletableFuture<Long> countStates() {
            return delegate.countStates();
        }

        @Override
        public LogStore logStore() {
            return new SimulatedLog(
                    Objects.requireNonNull(ReadModels.of(delegate).logStore(), "log"), this::requireReachable);
        }

        @Override
        public RequestStore requestStore() {
            var store = Objects.requireNonNull(ReadModels.of(delegate).requestStore(), "requests");
            return new RequestStore() {

                @Override
                public CompletableFuture<Optional<RequestRow>> find(String actor, String id) {
                    return call(result -> Completions.forward(store.find(actor, id), result));
                }

                @Override
                public List<RequestRow> sample(String actor) {
                    requireReachable();
                    return store.sample(actor);
                }

                @Override
                public void erase(String actor) {
                    requireReachable();
                    store.erase(actor);
                }

                @Override
                public void startExpiry(LongSupplier expiredUpToMillis) {
                    store.startExpiry(expiredUpToMillis);
                }
            };
        }

        private void requireReachable() {
            if (isCut(node)) {
                throw new JournalUnavailableException("the database is unreachable", null);
            }
        }

        @Override
        public boolean wakesActors() {
            return delegate.wakesActors();
        }

        @Override
        public void close() {
            delegate.close();
        }
    }
}
