package dev.casty.runtime.storage.commit;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one or more actors, which storage commits all together or not at all.
 *
 * @param entries in the order of their appends
 * @param receipt notified once, of the outcome of all entries
 */
public record Commit(List<CommitEntry> entries, Receipt receipt) {
    public Commit {
        entries = List.copyOf(entries);
        if (entries.size() != 1) {
            requireConsecutive(entries);
        }
    }

    private static void requireConsecutive(List<CommitEntry> entries) {
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("a commit must have an entry");
        }
        var last = new HashMap<String, Long>();
        for (var each : entries) {
            var previous = last.put(each.key(), each.sequence());
            if (previous != null && each.sequence() != previous + 1) {
                throw new IllegalArgumentException("the entries of " + each.key()
                        + " in a commit must be consecutive, but " + each.sequence() + " follows " + previous);
            }
        }
    }

    /** Returns the first entry of each key, which is the one that must follow the stored entries. */
    public List<CommitEntry> firstEntries() {
        if (entries.size() == 1) {
            return entries;
        }
        var keys = new HashSet<String>();
        return entries.stream().filter(each -> keys.add(each.key())).toList();
    }

    public static Commit of(CommitEntry entry, Receipt receipt) {
        return new Commit(List.of(entry), receipt);
    }

    public List<String> keys() {
        return entries.stream().map(CommitEntry::key).toList();
    }

    /** Passes this commit to any journal. One that has only the exported methods refuses several entries. */
    public void submitTo(OpenJournal journal) {
        if (journal instanceof CommitJournal committing) {
            committing.commit(this);
        } else {
            appendTo(journal);
        }
    }

    /** Passes the only entry to an {@code append} method, and refuses several. */
    public void appendTo(OpenJournal journal) {
        var entry = singleEntryOrRefuse(journal);
        if (entry != null) {
            AppendBridge.append(journal, entry, receipt);
        }
    }

    /** Returns the only entry. If there are several, fails the receipt because the journal can't commit them. */
    public @Nullable CommitEntry singleEntryOrRefuse(OpenJournal journal) {
        if (entries.size() == 1) {
            return entries.getFirst();
        }
        receipt.failed(new JournalException("a " + journal.kind() + " journal can't commit the entries of several"
                + " actors atomically, so nothing was written for " + keys()));
        return null;
    }

    /** Returns a commit with each entry replaced. */
    public Commit map(UnaryOperator<CommitEntry> replacement) {
        return entries.size() == 1
                ? of(replacement.apply(entries.getFirst()), receipt)
                : new Commit(entries.stream().map(replacement).toList(), receipt);
    }

    public Commit withReceipt(Receipt other) {
        return new Commit(entries, other);
    }

    /** Returns this commit with its drafts finished, for storage that has no queue in which they could grow. */
    public Commit sealed() {
        return map(each -> each.withContent(each.content().sealed()));
    }
}
