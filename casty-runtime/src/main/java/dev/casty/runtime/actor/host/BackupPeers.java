package dev.casty.runtime.actor.host;

import dev.casty.journal.Stored;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The cluster's part in a backup of all nodes' journals. Thread-safe. */
public interface BackupPeers {
    /** Returns the channel to {@link HostedSystem#answerBackup}. */
    PeerChannel channel();

    /** Returns the duration of a lease, which a node can't renew while the founders' journals are paused. */
    Duration lease();

    /** Returns why this cluster can't be backed up, if it can't. */
    Optional<String> refusal();

    /** Returns whether this node's journal is known not to be an older copy of itself. */
    boolean isJournalCurrent();

    /** Returns whether {@link #checkQuorums} needs the state of a journal key. */
    boolean isMetadata(String key);

    /**
     * Checks that some journals, cut at one instant, contain every acknowledged write of the replicated actors.
     *
     * @param metadata the {@linkplain #isMetadata metadata} in each journal
     * @return the names of the cluster's other journals, or a failure that says what is lacking
     */
    CompletableFuture<List<String>> checkQuorums(List<Map<String, Stored>> metadata);
}
