package dev.casty.testkit;

import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.runtime.storage.request.RequestStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** The table of requests of a {@link SharedMemoryJournal}. Thread-safe. */
final class MemoryRequests {
    private final Map<String, Map<String, RequestRow>> byActor = new HashMap<>();

    /** Whether one of these rows would violate the primary key. */
    synchronized boolean containsAny(List<RequestRow> rows) {
        return rows.stream().anyMatch(each -> rowsOf(each.actor()).containsKey(each.id()));
    }

    synchronized void addAll(List<RequestRow> rows) {
        rows.forEach(each -> rowsOf(each.actor()).put(each.id(), each));
    }

    synchronized void replaceContents(MemoryRequests source) {
        byActor.clear();
        source.byActor.forEach((actor, rows) -> byActor.put(actor, new HashMap<>(rows)));
    }

    private Map<String, RequestRow> rowsOf(String actor) {
        return byActor.computeIfAbsent(actor, _ -> new HashMap<>());
    }

    /** A row is deleted when it is looked up after its expiry, so that a simulation needs no timer. */
    private synchronized Optional<RequestRow> find(String actor, String id, long expiredUpToMillis) {
        return Optional.ofNullable(
                rowsOf(actor).computeIfPresent(id, (_, row) -> row.expiresMillis() <= expiredUpToMillis ? null : row));
    }

    private synchronized List<RequestRow> unexpired(String actor, long expiredUpToMillis) {
        return rowsOf(actor).values().stream()
                .filter(each -> each.expiresMillis() > expiredUpToMillis)
                .toList();
    }

    private synchronized void erase(String actor) {
        rowsOf(actor).replaceAll((id, row) -> row.erased());
    }

    /** Returns one process's access to the table. */
    RequestStore connect() {
        return new RequestStore() {
            private volatile LongSupplier expiredUpToMillis = () -> Long.MIN_VALUE;

            @Override
            public CompletableFuture<Optional<RequestRow>> find(String actor, String id) {
                return CompletableFuture.completedFuture(
                        MemoryRequests.this.find(actor, id, expiredUpToMillis.getAsLong()));
            }

            @Override
            public List<RequestRow> sample(String actor) {
                return unexpired(actor, expiredUpToMillis.getAsLong());
            }

            @Override
            public void erase(String actor) {
                MemoryRequests.this.erase(actor);
            }

            @Override
            public void startExpiry(LongSupplier clock) {
                expiredUpToMillis = clock;
            }
        };
    }
}
