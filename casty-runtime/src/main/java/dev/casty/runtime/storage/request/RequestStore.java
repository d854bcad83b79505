package dev.casty.runtime.storage.request;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The answered {@code once(id)} requests of all actors in a journal. Thread-safe.
 *
 * <p>A row is inserted by the commit of its handler's change, which fails if the actor already has a row with that id.
 * It outlives the actor's state, and counts as known until it is deleted, even after its expiry time.
 */
public interface RequestStore {
    /**
     * Looks up a request. Returns immediately, and the future's callbacks must not block.
     *
     * <p>The result reflects every commit of this process whose receipt was completed before this call, even with an
     * unknown outcome, and every commit that another process had finished by then. The future fails with a {@code
     * JournalException} if the journal can't be read.
     */
    CompletableFuture<Optional<RequestRow>> find(String actor, String id);

    /** Returns an actor's rows for display, in any order. Of a large number, it returns a sample. Blocks. */
    List<RequestRow> sample(String actor);

    /** Replaces all rows of an actor by their {@linkplain RequestRow#erased erased} form. Blocks. */
    void erase(String actor);

    /**
     * Starts deleting expired rows in the background.
     *
     * @param expiredUpToMillis supplies the time up to which rows have expired; called on any thread
     */
    void startExpiry(LongSupplier expiredUpToMillis);
}
