package dev.casty.cluster.replicated.journal;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Reads and creates the random ID by which the cluster identifies a node's journal. The ID is stored in the journal, so
 * it follows the data if the node's address changes.
 */
public final class StorageId {
    public static final String KEY = "store:/number";

    private StorageId() {}

    /**
     * Returns the journal's ID, creating one if necessary. Blocks.
     *
     * @throws JournalException if the ID can't be written, because anything that the node wrote once space was
     *     available again would be orphaned at its next start
     */
    public static long readOrCreate(OpenJournal journal, RandomGenerator random) {
        StaleJournalReset.resetIfMarked(journal);
        long existing = read(journal::read);
        if (existing != 0) {
            return existing;
        }
        long id = random.nextLong(1, Long.MAX_VALUE);
        var entry = entryOf(id);
        journal.append(KEY, journal.read(KEY).sequence() + 1, entry.kind(), entry.payload(), CallbackReceipt.IGNORED);
        if (journal.read(KEY).entries().isEmpty()) {
            throw new JournalFullException(
                    "the journal rejected its first record, the ID by which other nodes know it. If its disk is full,"
                            + " free some space and start this node again",
                    null);
        }
        return id;
    }

    /** Returns the journal's ID, or 0 if it has none. Blocks. */
    public static long read(Function<String, Stored> journal) {
        return numberIn(journal.apply(KEY));
    }

    /** Like {@link #read}, but also returns 0 for a stale journal, which must not count toward a quorum. */
    public static long readUnlessStale(Function<String, Stored> journal) {
        return StaleJournalReset.isMarked(journal) ? 0 : read(journal);
    }

    /** Returns the number that {@link #entryOf} has encoded in the last entry, or 0 if there are no entries. */
    public static long numberIn(Stored stored) {
        var entries = stored.entries();
        return entries.isEmpty()
                ? 0
                : Unpooled.wrappedBuffer(entries.getLast().payload()).readLong();
    }

    public static Entry entryOf(long id) {
        return new Entry(
                Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(Unpooled.buffer().writeLong(id)));
    }
}
