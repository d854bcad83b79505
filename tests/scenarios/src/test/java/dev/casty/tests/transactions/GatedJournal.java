package dev.casty.tests.transactions;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.runtime.storage.request.RequestStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.awaitility.Awaitility;

/** A journal with a table of requests, whose commits wait until the test decides their outcome. */
final class GatedJournal extends ForwardingJournal implements CommitJournal {
    /** Whether an actor was held at the start of each lookup. */
    final List<Boolean> lookups = new CopyOnWriteArrayList<>();

    volatile BooleanSupplier isAnyHeld = () -> false;

    private final OpenJournal storage;
    private final Queue<Commit> queue = new ConcurrentLinkedQueue<>();
    private boolean isShut;

    GatedJournal(OpenJournal storage) {
        super(storage);
        this.storage = storage;
    }

    synchronized void shut() {
        isShut = true;
    }

    synchronized void letThrough() {
        isShut = false;
        while (!queue.isEmpty()) {
            queue.remove().submitTo(storage);
        }
    }

    void awaitQueued(int commits) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(2))
                .atMost(Duration.ofSeconds(30))
                .until(() -> queue.size() == commits);
    }

    /** Refuses the first commit, and lets the others through. */
    synchronized void refuseFirst() {
        queue.remove().receipt().failed(new JournalException("a constraint is violated"));
        letThrough();
    }

    @Override
    public synchronized void commit(Commit commit) {
        queue.add(commit);
        if (!isShut) {
            letThrough();
        }
    }

    @Override
    public RequestStore requestStore() {
        var store = Objects.requireNonNull(super.requestStore());
        return new RequestStore() {
            @Override
            public CompletableFuture<Optional<RequestRow>> find(String actor, String id) {
                lookups.add(isAnyHeld.getAsBoolean());
                return store.find(actor, id);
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
            public void startExpiry(LongSupplier expiredUpToMillis) {}
        };
    }
}
