package dev.casty.cluster.replicated.journal;

import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Resets a journal that was found to be stale. At its next start the node deletes its promises, takes a new storage ID,
 * and receives fresh replicas. The states of actors without replicas are kept, because no other node has them.
 *
 * <p>The old replicas are kept too, because they may be the last ones, from which {@code casty-journal rescue} can
 * recover. Under the new ID they count toward no quorum, like those of a shard that has moved away. They are replaced or
 * dropped once their shard has opened without the old ID.
 */
public final class StaleJournalReset {
    private static final String KEY = "store:/outdated";
    /** The key prefixes of the promises that the node has made to shard owners and other founders. */
    private static final List<String> PROMISES = List.of("epoch:/", "authority:/", "founding:/charter");

    private static final String IDENTITY = "store:/";

    private StaleJournalReset() {}

    /** Marks the journal to be reset at the next start. If this write fails, the staleness is detected again. */
    public static void mark(OpenJournal journal) {
        journal.append(KEY, 1, Entry.Kind.SNAPSHOT, new byte[0], CallbackReceipt.IGNORED);
    }

    /** Marks the journal for a reset that also deletes its replicas, because a rescue has copied them. Blocks. */
    public static void markRescued(OpenJournal journal) {
        append(journal, KEY, Entry.Kind.SNAPSHOT, new byte[] {1});
    }

    /** Cancels the reset of a journal that a rescue has made authoritative. Blocks. */
    public static void unmark(OpenJournal journal) {
        deleteByPrefix(journal, List.of(KEY));
    }

    static boolean isMarked(Function<String, Stored> journal) {
        return !journal.apply(KEY).entries().isEmpty();
    }

    /** Resets the journal if it is marked. Blocks. */
    static void resetIfMarked(OpenJournal journal) {
        var mark = journal.read(KEY).entries();
        if (mark.isEmpty()) {
            return;
        }
        long formerId = StorageId.read(journal::read);
        if (mark.getLast().payload().length > 0) {
            deleteByPrefix(journal, List.of(OfflineReplica.PREFIX));
        } else if (formerId != 0) {
            var key = OfflineReplica.FORMER_ID_PREFIX + formerId;
            append(journal, key, Entry.Kind.SNAPSHOT, new byte[0]);
            if (journal.read(key).entries().isEmpty()) {
                return; // the disk is full, so the journal stays stale until the next start
            }
        }
        deletePromises(journal);
        deleteByPrefix(journal, List.of(IDENTITY));
    }

    /** Deletes the node's promises and voter configuration, but not its replicas. Blocks. */
    public static void deletePromises(OpenJournal journal) {
        deleteByPrefix(journal, PROMISES);
    }

    /** Returns whether a key holds a promise or the node's identity, which mean nothing to another cluster. */
    public static boolean isPromiseOrIdentity(String key) {
        return key.startsWith(IDENTITY) || PROMISES.stream().anyMatch(key::startsWith);
    }

    private static void deleteByPrefix(OpenJournal journal, List<String> prefixes) {
        // The mark is deleted last, so that an interrupted reset is repeated.
        journal.keys().stream()
                .filter(each -> prefixes.stream().anyMatch(each::startsWith))
                .sorted(Comparator.comparing(KEY::equals))
                .forEach(each -> append(journal, each, Entry.Kind.DELETION, new byte[0]));
    }

    private static void append(OpenJournal journal, String key, Entry.Kind kind, byte[] payload) {
        journal.append(key, journal.read(key).sequence() + 1, kind, payload, CallbackReceipt.IGNORED);
    }
}
