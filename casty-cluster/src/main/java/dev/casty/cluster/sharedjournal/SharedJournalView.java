package dev.casty.cluster.sharedjournal;

import dev.casty.journal.Due;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.durable.layout.StoredPaths;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One node's view of the shared journal, as given to its local actor system. The system closes the journal and polls it
 * for due actors, which this view limits to the shards that the node owns. Actor states are written through
 * {@link SharedStateJournal} instead, with fencing tokens.
 */
public final class SharedJournalView extends ForwardingJournal implements StoredPaths {
    private final OpenSharedJournal journal;
    private volatile Supplier<Set<Integer>> ownedRanges = Set::of;

    private SharedJournalView(OpenSharedJournal journal) {
        super(journal);
        this.journal = journal;
    }

    /** Opens a journal for one node. Blocks. */
    public static SharedJournalView open(SharedJournal shared) {
        return new SharedJournalView(AdaptingSharedJournal.openShared(shared));
    }

    /** Returns whether a single process has used the journal too. */
    public boolean isAdapted() {
        return journal instanceof AdaptingSharedJournal;
    }

    @Override
    public String storedPath(String path) {
        return StoredPaths.of(journal, path);
    }

    public OpenSharedJournal journal() {
        return journal;
    }

    /** Sets the source of the ranges that this node owns. Until then it owns none. */
    public void setOwnedRanges(Supplier<Set<Integer>> ranges) {
        ownedRanges = ranges;
    }

    @Override
    public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
        var ranges = ownedRanges.get();
        return ranges.isEmpty()
                ? CompletableFuture.completedFuture(Due.NOTHING)
                : journal.due(ranges, nowMillis, againMillis, max);
    }
}
