package dev.casty.postgres.journal.batch;

import dev.casty.journal.Claim;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.host.SequenceConflictException;
import dev.casty.runtime.storage.commit.CommitEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive commits of a writer's queue, which are written in one transaction. Not thread-safe.
 *
 * <p>A refused commit takes with it the later commits that share a key with it, transitively, and no others. The database
 * can't decide that: after a write of unknown outcome, the sequence number of a dependent entry may fit.
 */
public final class CommitBatch {
    /** The commits before {@link #start} belong to earlier halves, and matter only if they were refused. */
    private final List<PendingCommit> commits;

    private final int start;
    private @Nullable List<EntryRun> runs;

    /** An entry doesn't depend on those that an earlier owner of its range has queued. */
    private record ClaimedKey(String key, @Nullable Claim claim) {
        ClaimedKey(CommitEntry entry) {
            this(entry.key(), entry.claim());
        }
    }

    public CommitBatch(List<PendingCommit> commits) {
        this(commits, 0);
        commits.forEach(PendingCommit::seal);
    }

    private CommitBatch(List<PendingCommit> commits, int start) {
        this.commits = commits;
        this.start = start;
    }

    /** Returns the entries of the accepted commits as one run for each key. The result changes only after a refusal. */
    public List<EntryRun> runs() {
        var current = runs;
        while (current == null || !current.stream().allMatch(EntryRun::isAccepted)) {
            current = group();
        }
        runs = current;
        return current;
    }

    /** A run of the result may include a commit that was refused later in the same pass. */
    private List<EntryRun> group() {
        var grouped = new ArrayList<EntryRun>();
        var latest = new HashMap<String, EntryRun>();
        var refused = new HashMap<ClaimedKey, JournalException>();
        for (int i = 0; i < commits.size(); i++) {
            var commit = commits.get(i);
            if (i >= start && !refused.isEmpty()) {
                refuseIfDependent(commit, refused);
            }
            if (i >= start && commit.refusal() == null) {
                add(commit, latest, grouped);
            }
            var cause = commit.refusal();
            if (cause != null) {
                commit.entries().forEach(each -> refused.putIfAbsent(new ClaimedKey(each), cause));
            }
        }
        return grouped;
    }

    /** The failure is temporary in a single process. A node needs the cause, which shows whether it still owns the actor. */
    private static void refuseIfDependent(PendingCommit commit, Map<ClaimedKey, JournalException> refused) {
        for (var entry : commit.entries()) {
            var cause = refused.get(new ClaimedKey(entry));
            if (cause != null && commit.refusal() == null) {
                var text = "entry " + entry.sequence() + " of " + entry.key()
                        + " does not follow the last one: an earlier entry was refused";
                commit.refuse(entry.claim() == null ? new SequenceConflictException(text) : cause);
            }
        }
    }

    private static void add(PendingCommit commit, Map<String, EntryRun> latest, List<EntryRun> grouped) {
        for (var entry : commit.entries()) {
            var run = latest.get(entry.key());
            if (run == null || run.refuseIfSupersededBy(entry)) {
                run = new EntryRun(entry);
                latest.put(entry.key(), run);
                grouped.add(run);
            }
            run.add(entry, commit);
        }
    }

    /** Returns two batches that must be written in order, or none if this one has a single commit. */
    public List<CommitBatch> halves() {
        int middle = (start + commits.size()) / 2;
        return middle == start
                ? List.of()
                : List.of(new CommitBatch(commits.subList(0, middle), start), new CommitBatch(commits, middle));
    }

    /** Refuses all commits that are still accepted. */
    public void refuse(JournalException cause) {
        runs().forEach(each -> each.refuse(cause));
    }
}
