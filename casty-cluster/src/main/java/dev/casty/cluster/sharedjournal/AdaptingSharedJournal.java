package dev.casty.cluster.sharedjournal;

import dev.casty.journal.Due;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.durable.layout.AdaptingJournal;
import dev.casty.runtime.durable.layout.JournalLayout;
import dev.casty.runtime.durable.layout.Layout;
import dev.casty.runtime.storage.commit.SharedCommitJournal;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** An {@link AdaptingJournal} for a node of a cluster. Fencing is the same in both layouts. */
final class AdaptingSharedJournal extends AdaptingJournal implements SharedCommitJournal {
    private final OpenSharedJournal journal;

    private AdaptingSharedJournal(OpenSharedJournal journal, JournalLayout layout) {
        super(journal, layout);
        this.journal = journal;
    }

    /** Opens a journal for one node. Blocks. */
    static OpenSharedJournal openShared(SharedJournal shared) {
        var journal = shared.openShared();
        var layout = examine(shared, journal, Layout.CLUSTER);
        return layout == null ? journal : new AdaptingSharedJournal(journal, layout);
    }

    @Override
    public long generation() {
        return journal.generation();
    }

    @Override
    public CompletableFuture<Long> fence(int range, long token) {
        return journal.fence(range, token);
    }

    /** Nodes list only the ranges of singletons, which are always in a cluster's layout. */
    @Override
    public CompletableFuture<List<String>> keys(Set<Integer> ranges) {
        return journal.keys(ranges);
    }

    @Override
    public CompletableFuture<Due> due(Set<Integer> ranges, long nowMillis, long againMillis, int max) {
        return journal.due(ranges, nowMillis, againMillis, max).thenApply(this::withPaths);
    }
}
