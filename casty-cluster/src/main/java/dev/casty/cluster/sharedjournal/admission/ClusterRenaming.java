package dev.casty.cluster.sharedjournal.admission;

import dev.casty.cluster.ownership.StorageRoster;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Reads and changes the cluster id that a shared journal records for the {@link ClusterIdCheck}. */
public final class ClusterRenaming {
    /** The key under which a shared journal stores the register. */
    private static final String KEY = "register:/" + ClusterIdCheck.REGISTER;

    /** Every release writes this register when its first node starts. */
    private static final String ROSTER_KEY = "register:/" + StorageRoster.REGISTER;

    private ClusterRenaming() {}

    /** Whether a journal records this id, or has been used by a cluster that recorded none. Blocks. */
    public static boolean belongsTo(OpenJournal journal, String id) {
        var recorded = journal.read(KEY).entries();
        return recorded.isEmpty()
                ? !journal.read(ROSTER_KEY).entries().isEmpty()
                : new String(recorded.getLast().payload(), StandardCharsets.UTF_8).equals(id);
    }

    /**
     * Records {@code to} in a journal that records {@code from}, {@code to} or no id. Blocks until that is durable.
     *
     * @throws IllegalArgumentException if {@code to} is blank, or if the journal records a third id
     */
    public static void rename(OpenJournal journal, String from, String to) {
        Objects.requireNonNull(from, "from");
        if (Objects.requireNonNull(to, "to").isBlank()) {
            throw new IllegalArgumentException("the new cluster id must not be blank");
        }
        var stored = journal.read(KEY);
        var recorded = stored.entries().isEmpty()
                ? from
                : new String(stored.entries().getLast().payload(), StandardCharsets.UTF_8);
        if (!recorded.equals(from) && !recorded.equals(to)) {
            throw new IllegalArgumentException(
                    "the journal belongs to the cluster '" + recorded + "', not '" + from + "'; nothing was changed");
        }
        write(journal, stored.sequence() + 1, to.getBytes(StandardCharsets.UTF_8));
    }

    private static void write(OpenJournal journal, long sequence, byte[] id) {
        var written = new CompletableFuture<Boolean>();
        journal.append(KEY, sequence, Entry.Kind.SNAPSHOT, id, CallbackReceipt.completing(written));
        try {
            written.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof JournalException cause ? cause : e;
        }
    }
}
