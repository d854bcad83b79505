package dev.casty.tests.transactions.contention;

import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.testkit.Simulation;
import dev.casty.testkit.SimulationInternals;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives a synchronous journal a queue, as a database has one. Commits are written in batches after a delay, and may be refused or get no
 * response. Lookups and queries of the event log overtake them.
 */
final class FlakyJournal implements Journal {
    private final Journal storage;
    private final Random random;
    private final Consumer<String> count;
    private final boolean onlyRefusesTransactions;

    /** Null while the journal is immediate and has no faults. */
    private @Nullable Simulation simulation;

    FlakyJournal(Journal storage, Random random, Consumer<String> count, boolean onlyRefusesTransactions) {
        this.storage = storage;
        this.random = random;
        this.count = count;
        this.onlyRefusesTransactions = onlyRefusesTransactions;
    }

    void misbehaveIn(Simulation running) {
        simulation = running;
    }

    void heal() {
        simulation = null;
    }

    @Override
    public OpenJournal open() {
        return new Opened(storage.open());
    }

    private boolean failsOneIn(int times) {
        return simulation != null && random.nextInt(times) == 0;
    }

    private final class Opened extends ForwardingJournal implements CommitJournal {
        private final OpenJournal journal;
        private final Queue<Runnable> queue = new ArrayDeque<>();

        /** The keys of the queued transactions, with repetitions. */
        private final List<String> queuedKeys = new ArrayList<>();

        private boolean isClosed;

        Opened(OpenJournal journal) {
            super(journal);
            this.journal = journal;
        }

        private void later(Runnable task) {
            if (simulation == null) {
                task.run();
                return;
            }
            SimulationInternals.schedule(simulation, Duration.ofNanos(random.nextLong(1, 8_000_000)), () -> {
                if (!isClosed) {
                    task.run();
                }
            });
        }

        private void enqueue(Runnable operation) {
            queue.add(operation);
            if (queue.size() == 1) {
                later(this::runBatch);
            }
        }

        private void runBatch() {
            for (int left = 1 + random.nextInt(queue.size()); left > 0; left--) {
                queue.element().run();
                queue.remove();
            }
            if (!queue.isEmpty()) {
                later(this::runBatch);
            }
        }

        @Override
        public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
            CommitJournal.super.append(key, sequence, kind, payload, receipt);
        }

        @Override
        public void commit(Commit commit) {
            boolean isTransaction = commit.firstEntries().size() > 1;
            if (isTransaction && failsOneIn(40)) { // like one that is too large, ahead of the queue
                refuse(commit);
                return;
            }
            List<String> keys = isTransaction ? commit.keys() : List.of();
            if (!Collections.disjoint(keys, queuedKeys)) {
                count.accept("followers of a queued commit");
            }
            queuedKeys.addAll(keys);
            enqueue(() -> {
                keys.forEach(queuedKeys::remove);
                write(commit.sealed(), isTransaction);
            });
        }

        private void write(Commit commit, boolean isTransaction) {
            if (commit.entries().stream().anyMatch(each -> each.isOutdated().getAsBoolean())) {
                count.accept("followers of a failed commit");
            }
            if ((isTransaction || !onlyRefusesTransactions) && failsOneIn(15)) {
                refuse(commit);
            } else if (!onlyRefusesTransactions && failsOneIn(20)) {
                count.accept("commits without a response");
                if (random.nextBoolean()) {
                    commit.withReceipt(CallbackReceipt.IGNORED).submitTo(journal);
                }
                commit.receipt().failed(new JournalUnavailableException("the connection was lost", null));
            } else {
                commit.submitTo(journal);
            }
        }

        private void refuse(Commit commit) {
            count.accept("refused commits");
            commit.receipt().failed(new JournalException(Rush.INJECTED_REFUSAL));
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return afterCommits(() -> journal.readAsync(key));
        }

        @Override
        public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
            return afterCommits(() -> journal.due(nowMillis, againMillis, max));
        }

        private <T> CompletableFuture<T> afterCommits(Supplier<CompletableFuture<T>> read) {
            var result = new CompletableFuture<T>();
            enqueue(() -> Completions.forward(read.get(), result));
            return result;
        }

        @Override
        public @Nullable RequestStore requestStore() {
            var store = super.requestStore();
            return store == null ? null : new Requests(store);
        }

        @Override
        public void close() {
            isClosed = true;
            super.close();
        }

        private final class Requests implements RequestStore {
            private final RequestStore store;

            Requests(RequestStore store) {
                this.store = store;
            }

            @Override
            public CompletableFuture<Optional<RequestRow>> find(String actor, String id) {
                CompletableFuture<Optional<RequestRow>> found = !onlyRefusesTransactions && failsOneIn(40)
                        ? CompletableFuture.failedFuture(
                                new JournalUnavailableException("the connection was lost", null))
                        : store.find(actor, id);
                var response = new CompletableFuture<Optional<RequestRow>>();
                later(() -> Completions.forward(found, response));
                return response;
            }

            @Override
            public List<RequestRow> sample(String actor) {
                return store.sample(actor);
            }

            @Override
            public void erase(String actor) {
                store.erase(actor);
            }

            @Override
            public void startExpiry(LongSupplier expiredUpToMillis) {
                store.startExpiry(expiredUpToMillis);
            }
        }
    }
}
