package dev.casty.runtime.storage.commit;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one or more actors, which storage commits all together or not at all.
 *
 * @param entries at most one for each key
 * @param receipt notified once, of the outcome of all entries
 */
public record Commit(List<CommitEntry> entries, Receipt receipt) {
    public Commit {
        entries = List.copyOf(entries);
        if (entries.size() != 1) {
            requireDistinctKeys(entries);
        }
    }

    private static void requireDistinctKeys(List<CommitEntry> entries) {
        var keys = entries.stream().map(CommitEntry::key).toList();
        if (keys.isEmpty() || keys.stream().distinct().count() < keys.size()) {
            throw new IllegalArgumentException("a commit must have one entry for each of its keys, but has " + keys);
        }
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
            return;
        }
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
