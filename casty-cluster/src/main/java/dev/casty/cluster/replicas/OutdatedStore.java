package dev.casty.cluster.replicas;

import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import java.util.Comparator;
import java.util.List;

/**
 * Resets a journal that was found to be stale. At its next start the node deletes everything that other nodes relied
 * on, takes a new storage ID, and receives fresh replicas. The states of actors without replicas are kept, because no
 * other node has them.
 */
final class OutdatedStore {
    private static final String KEY = "store:/outdated";
    /** The key prefixes of the promises that the node has made to shard owners and other founders. */
    private static final List<String> PROMISES = List.of("epoch:/", "authority:/", "founding:/charter");

    private static final List<String> FORGOTTEN = List.of("replica:/", "store:/");

    private OutdatedStore() {}

    /** Marks the journal to be reset at the next start. If this write fails, the staleness is detected again. */
    static void mark(OpenJournal journal) {
        append(journal, KEY, 1, Entry.Kind.SNAPSHOT);
    }

    /** Resets the journal if it is marked. Blocks. */
    static void clear(OpenJournal journal) {
        if (journal.read(KEY).entries().isEmpty()) {
            return;
        }
        forgetPromises(journal);
        forget(journal, FORGOTTEN);
    }

    /** Deletes the node's promises and voter configuration, but not its replicas. Blocks. */
    static void forgetPromises(OpenJournal journal) {
        forget(journal, PROMISES);
    }

    private static void forget(OpenJournal journal, List<String> beginnings) {
        // The mark is deleted last, so that an interrupted reset is repeated.
        journal.keys().stream()
                .filter(each -> beginnings.stream().anyMatch(each::startsWith))
                .sorted(Comparator.comparing(KEY::equals))
                .forEach(each -> append(journal, each, journal.read(each).sequence() + 1, Entry.Kind.DELETION));
    }

    private static void append(OpenJournal journal, String key, long sequence, Entry.Kind kind) {
        journal.append(key, sequence, kind, new byte[0], FailureReceipt.IGNORED);
    }
}
