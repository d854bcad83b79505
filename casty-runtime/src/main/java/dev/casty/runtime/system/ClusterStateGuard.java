package dev.casty.runtime.system;

import dev.casty.journal.Draft;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.journal.ForwardingJournal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a system without a cluster from starting an actor whose state a cluster has written to the same database. That
 * state has another key, so the actor would start empty.
 */
final class ClusterStateGuard extends ForwardingJournal {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStateGuard.class);
    private static final String PREFIX = "shared:";
    private static final String REMEDY = "Enable the cluster again; it may consist of a single node";

    private final OpenJournal journal;

    private ClusterStateGuard(OpenJournal journal) {
        super(journal);
        this.journal = journal;
    }

    /** Returns the journal, guarded unless it is known to have no states of a cluster. Blocks. */
    static OpenJournal guard(OpenJournal journal) {
        try {
            var page = journal.listKeys(PREFIX, "", 1).join();
            if (!page.keys().isEmpty()) {
                LOG.warn("The journal has states of a cluster, whose actors can't run in this system. {}", REMEDY);
            } else if (page.isLast()) {
                return journal;
            }
        } catch (CompletionException unavailable) {
            // The journal reports its own outage, and each new actor is checked instead.
        }
        return new ClusterStateGuard(journal);
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        return journal.readAsync(key)
                .thenCompose(own -> own.entries().isEmpty()
                        ? requireNoClusterState(key).thenApply(any -> own)
                        : CompletableFuture.completedFuture(own));
    }

    private CompletableFuture<?> requireNoClusterState(String key) {
        var singleton = key.replaceFirst("/", "/\\$");
        return CompletableFuture.allOf(requireAbsent(PREFIX + key), requireAbsent(PREFIX + singleton));
    }

    private CompletableFuture<?> requireAbsent(String clusterKey) {
        return journal.readAsync(clusterKey).thenAccept(clustered -> {
            if (!clustered.entries().isEmpty()) {
                throw new JournalException("the actor would start with empty state, because a cluster stored it as "
                        + clusterKey + ". " + REMEDY);
            }
        });
    }

    @Override
    public void append(String key, long sequence, Draft change) {
        journal.append(key, sequence, change);
    }
}
