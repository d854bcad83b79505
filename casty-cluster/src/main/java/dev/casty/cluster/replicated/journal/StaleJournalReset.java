package dev.casty.cluster.replicated.journal;

import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.util.Comparator;
import java.util.List;

/**
 * Resets a journal that was found to be stale. At its next start the node deletes everything that other nodes relied
 * on, takes a new storage ID, and receives fresh replicas. The states of actors without replicas are kept, because no
 * other node has them.
 */
public final class StaleJournalReset {
    private static final String KEY = "store:/outdated";
    /** The key prefixes of the promises that the node has made to shard owners and other founders. */
    private static final List<String> PROMISES = List.of("epoch:/", "authority:/", "founding:/charter");

    private static final List<String> REPLICAS_AND_IDENTITY = List.of("replica:/", "store:/");

    private StaleJournalReset() {}

    /** Marks the journal to be reset at the next start. If this write fails, the staleness is detected again. */
    public static void mark(OpenJournal journal) {
        append(journal, KEY, 1, Entry.Kind.SNAPSHOT);
    }

    /** Resets the journal if it is marked. Blocks. */
    static void resetIfMarked(OpenJournal journal) {
        if (journal.read(KEY).entries().isEmpty()) {
            return;
        }
        deletePromises(journal);
        deleteByPrefix(journal, REPLICAS_AND_IDENTITY);
    }

    /** Deletes the node's promises and voter configuration, but not its replicas. Blocks. */
    public static void deletePromises(OpenJournal journal) {
        deleteByPrefix(journal, PROMISES);
    }

    private static void deleteByPrefix(OpenJournal journal, List<String> prefixes) {
        // The mark is deleted last, so that an interrupted reset is repeated.
        journal.keys().stream()
                .filter(each -> prefixes.stream().anyMatch(each::startsWith))
                .sorted(Comparator.comparing(KEY::equals))
                .forEach(each -> append(journal, each, journal.read(each).sequence() + 1, Entry.Kind.DELETION));
    }

    private static void append(OpenJournal journal, String key, long sequence, Entry.Kind kind) {
        journal.append(key, sequence, kind, new byte[0], CallbackReceipt.IGNORED);
    }
}
