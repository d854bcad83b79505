package dev.casty.journal;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * One node's connection to a {@link SharedJournal}. Every read must reflect all writes that any node has committed, so
 * an implementation must not answer from a local cache.
 *
 * <p>An actor's entries are appended with a {@link Claim}, which assigns the key to the claim's range. Entries without
 * a claim belong to no range. They are small and infrequent, but a node loses ownership of its actors if they are slow,
 * so write them ahead of other entries. Two nodes may append to the same key concurrently without a claim. The sequence
 * number then acts as a compare-and-set, and exactly one of them succeeds.
 *
 * @since 0.1.0
 */
public interface OpenSharedJournal extends OpenJournal {
    /**
     * Returns the generation of the storage, as this node last saw it. A generation is a period in which the storage
     * has lost no commits. It ends when the storage may have gone back in time, as in a failover to a lagging standby
     * or a restore from a backup. Each node then logs a warning, discards the state of its actors and recovers them
     * from the storage. Safe to call from any thread, and must not block.
     *
     * <p>An implementation must meet these requirements:
     *
     * <ul>
     *   <li>All nodes report the same number for the same generation. A node starts a new generation whenever it can't
     *       rule out a loss, including a loss of other nodes' commits. A false alarm costs a short outage and no data.
     *   <li>The number is greater than all earlier generations and fencing tokens, including those that were lost. The
     *       storage's clock in microseconds is a good choice. Fencing tokens continue from this number.
     *   <li>The number changes before this node completes any operation in the new generation. Entries that were
     *       appended before the change and are not written yet must fail.
     *   <li>An entry whose token is less than the generation fails with a {@link SupersededException}.
     * </ul>
     *
     * @return the generation, which is never negative. The default is always 0, for storage that never loses commits
     */
    default long generation() {
        return 0;
    }

    /**
     * Sets the fencing token of a range, after which the journal rejects entries for that range with any other token. A
     * new owner calls this method before it reads the range.
     *
     * <p>Once the future has completed, no entry with an older token can be committed, even if it was already in
     * flight, and later reads see all entries that were committed. If that can't be guaranteed, the future fails with a
     * {@link JournalException}. A retry is safe.
     *
     * @return a future of the range's highest token. If that is greater than {@code token}, this call had no effect
     */
    CompletableFuture<Long> fence(int range, long token);

    /**
     * Appends an entry to a key in a claimed range. Otherwise like
     * {@link #append(String, long, Entry.Kind, byte[], Receipt)}. The receipt fails with a {@link SupersededException}
     * if the claim's token is not the range's current token, and with a {@link JournalUnavailableException} if the
     * outcome of the write is unknown.
     */
    void append(Claim claim, String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt);

    /**
     * Appends a {@linkplain Draft coalescing write} to a key in a claimed range. The default seals the draft
     * immediately, so only a journal that queues its writes needs to override it.
     */
    default void append(Claim claim, String key, long sequence, Draft change) {
        append(claim, key, sequence, Entry.Kind.CHANGE, change.finish(), change);
    }

    /** Returns the keys in these ranges that have stored state. Nodes call this only for ranges with few keys. */
    CompletableFuture<List<String>> keys(Set<Integer> ranges);

    /**
     * Like {@link #due(long, long, int)}, but restricted to these ranges. The restriction also applies to
     * {@link Due#nextMillis}.
     */
    CompletableFuture<Due> due(Set<Integer> ranges, long nowMillis, long againMillis, int max);
}
