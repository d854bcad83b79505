package dev.casty.journal;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A {@link SharedJournal} in use by one node. Each node sees at once what the others have written: what counts is what the journal has, not what a node remembers.
 *
 * <p>Entries of actors are written with a {@link Claim}, and belong to its range from then on. Entries without a claim belong to no range. They are few and small,
 * and nodes lose their actors if they take long: write them ahead of others. Two nodes may write the same key without a claim; the number of the entry
 * decides, and exactly one of them succeeds.
 */
public interface OpenSharedJournal extends OpenJournal {
    /**
     * Returns the generation of the storage, as this node last saw it. A generation is a period in which the storage has
     * lost no commits. It ends when the storage may have gone back in time, as in a failover to a lagging standby or a
     * restore from a backup. Each node then logs a warning, discards the state of its actors and recovers them from the
     * storage. Safe to call from any thread, and must not block, because it is called for every message.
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
     * Gives a range a token. From then on the journal refuses each entry of the range that has another token. A new owner calls this before it reads.
     *
     * <p>When the future completes, no entry with an older token is written any more, not even one that was on its way; and whoever reads afterwards sees all that were
     * written. The future fails with a {@link JournalException} if that is not certain. A retry is safe.
     *
     * @return the greatest token that the range has been given: {@code token}, or a greater one, and then nothing has changed
     */
    CompletableFuture<Long> fence(int range, long token);

    /**
     * Appends an entry of a range, as {@link #append(String, long, Entry.Kind, byte[], Receipt)} does. The receipt fails with a {@link SupersededException} if the
     * token is not the last one that the range was given, and with a {@link JournalUnavailableException} if nobody knows what became of the entry.
     */
    void append(Claim claim, String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt);

    /** Appends a change of a range that may grow while it waits. A journal in which nothing waits need not override this. */
    default void append(Claim claim, String key, long sequence, Draft change) {
        append(claim, key, sequence, Entry.Kind.CHANGE, change.finish(), change);
    }

    /** Finds the keys of these ranges that have a state. Nodes ask for ranges with few keys only. */
    CompletableFuture<List<String>> keys(Set<Integer> ranges);

    /** Finds keys whose actors want to be woken, as {@link #due(long, long, int)} does, in these ranges alone. {@link Due#nextMillis} is theirs, too. */
    CompletableFuture<Due> due(Set<Integer> ranges, long nowMillis, long againMillis, int max);
}
