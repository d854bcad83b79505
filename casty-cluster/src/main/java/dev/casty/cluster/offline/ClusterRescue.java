package dev.casty.cluster.offline;

import dev.casty.cluster.offline.StaleReplicaDetector.Verdict;
import dev.casty.cluster.replicated.journal.StaleJournalReset;
import dev.casty.cluster.replicated.journal.StorageId;
import dev.casty.cluster.replicated.paxos.VoterConfigStore;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.replicated.quorum.ReplicaHead;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds a new cluster from the surviving journals after a majority of the founders, or of a shard's replicas, is
 * permanently lost. The first journal receives the newest replica of each actor, and its node is the only founder until
 * other nodes take the vacant seats. The other journals drop their replicas and get new storage IDs. The new cluster
 * has its own identity, so it rejects nodes of the old cluster that return.
 */
final class ClusterRescue {
    private static final int MAX_LISTED = 20;

    private final List<OpenJournal> journals;
    private final StaleReplicaDetector stale;
    private final OpenJournal first;
    private final VoterConfig voters;
    /** The storage ID of each journal before the rescue. */
    private final List<Long> storageIds;

    private final Map<String, Survivors> actors = new TreeMap<>();

    private volatile @Nullable JournalException failure;

    /**
     * The surviving replicas of an actor.
     *
     * @param heads the head of each replica, by the index of its journal
     * @param journalIndex the index of the journal with the newest replica
     */
    private record Survivors(ReplicaHead newest, Map<Integer, ReplicaHead> heads, int journalIndex) {
        Survivors merge(Survivors other) {
            var newer = other.newest.compareTo(newest) > 0 ? other : this;
            var all = new HashMap<>(heads);
            all.putAll(other.heads);
            return new Survivors(newer.newest, all, newer.journalIndex);
        }
    }

    ClusterRescue(List<OpenJournal> journals) {
        this.journals = journals;
        first = journals.getFirst();
        var readers = journals.stream()
                .<Function<String, Stored>>map(each -> each::read)
                .toList();
        stale = new StaleReplicaDetector(readers);
        storageIds = readers.stream().map(StorageId::readUnlessStale).toList();
        voters = journals.stream()
                .map(VoterConfigStore::readNewest)
                .max(Comparator.comparingLong(VoterConfig::number))
                .orElse(VoterConfig.NONE);
    }

    /**
     * Performs the rescue and returns the lines of its report.
     *
     * @param apply false for a dry run
     * @throws IllegalStateException if no rescue is needed
     */
    List<String> run(boolean apply) {
        for (int journalIndex = 0; journalIndex < journals.size(); journalIndex++) {
            scan(journalIndex);
        }
        var deleted = removeDeleted();
        requireNeed();
        var report = report();
        if (apply) {
            long storageId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
            deleted.forEach(
                    key -> write(first, OfflineReplica.PREFIX + key, new Entry(Entry.Kind.DELETION, new byte[0])));
            collectNewest();
            makeSoleFounder(storageId);
            journals.stream().skip(1).forEach(this::release);
        }
        return report;
    }

    private void requireNeed() {
        if (voters.number() < 0) {
            throw new IllegalStateException(
                    "none of these journals knows of any founders, so there are no replicated actors to rescue:"
                            + " just start the nodes");
        }
        long present = countPresent(voters.voters());
        var shards =
                actors.keySet().stream().map(each -> ShardedName.parse(each).shard());
        if (present >= voters.majority() && shards.distinct().allMatch(this::hasReadQuorum)) {
            throw new IllegalStateException(
                    "the journals of " + present + " of the " + voters.voters().size()
                            + " founders are here, which is a majority: start their nodes, and the other founders will"
                            + " be replaced after replaceAfter");
        }
    }

    private long countPresent(List<Long> expected) {
        return expected.stream().filter(storageIds::contains).count();
    }

    /** Returns whether a read quorum of the shard survives. Reliable only if a majority of the founders does. */
    private boolean hasReadQuorum(Shard shard) {
        var shardHolders = holdersOf(shard);
        return countPresent(shardHolders) >= shard.readQuorum(shardHolders.size());
    }

    /** Returns the storage IDs of a shard's replicas, as agreed by the founders. */
    private List<Long> holdersOf(Shard shard) {
        return stale.assignmentOf(shard).authoritativeReplicas();
    }

    private void scan(int journalIndex) {
        var journal = journals.get(journalIndex);
        for (var key : journal.keys()) {
            if (key.startsWith(OfflineReplica.PREFIX)) {
                var head = OfflineReplica.read(journal.read(key).entries()).head();
                actors.merge(
                        key.substring(OfflineReplica.PREFIX.length()),
                        new Survivors(head, Map.of(journalIndex, head), journalIndex),
                        Survivors::merge);
            }
        }
    }

    /** Drops the actors that were deleted while their surviving replicas were down, and returns their keys. */
    private List<String> removeDeleted() {
        var deleted = actors.entrySet().stream()
                .filter(each -> stale.judge(
                                ShardedName.parse(each.getKey()).shard(),
                                each.getValue().heads())
                        == Verdict.DELETED)
                .map(Map.Entry::getKey)
                .toList();
        deleted.forEach(actors::remove);
        return deleted;
    }

    /** Copies the newest replicas into the first journal. */
    private void collectNewest() {
        actors.forEach((key, survivors) -> {
            if (survivors.journalIndex() != 0) {
                var stored = journals.get(survivors.journalIndex()).read(OfflineReplica.PREFIX + key);
                write(
                        first,
                        OfflineReplica.PREFIX + key,
                        ClusterStateForm.entryOf(OfflineReplica.read(stored.entries())));
            }
        });
        requireWritten(first);
    }

    /** Makes the first journal's node the only founder, and the only holder of every shard. */
    private void makeSoleFounder(long storageId) {
        StaleJournalReset.deletePromises(first);
        var epochs = new TreeMap<Shard, Long>();
        actors.forEach((key, survivors) -> epochs.merge(
                ShardedName.parse(key).shard(), survivors.newest().epoch() + NewCluster.EPOCH_GAP, Math::max));
        new NewCluster(storageId, voters).writeFounder(epochs, (key, entry) -> write(first, key, entry));
        StaleJournalReset.unmark(first);
        requireWritten(first);
    }

    /** Prepares a journal to join the new cluster with only its unreplicated states. */
    private void release(OpenJournal journal) {
        StaleJournalReset.markRescued(journal);
        write(journal, VoterConfigStore.KEY, new Entry(Entry.Kind.DELETION, new byte[0]));
        requireWritten(journal);
    }

    private void write(OpenJournal journal, String key, Entry entry) {
        long sequence = journal.read(key).sequence() + 1;
        journal.append(
                key, sequence, entry.kind(), entry.payload(), CallbackReceipt.ifFailed(cause -> failure = cause));
    }

    private void requireWritten(OpenJournal journal) {
        journal.read(StorageId.KEY); // a read waits for all earlier writes
        var cause = failure;
        if (cause != null) {
            throw new JournalException("a write failed; fix the cause and run the rescue again: " + cause.getMessage());
        }
    }

    private List<String> report() {
        var lines = new ArrayList<String>();
        var uncertain = actors.entrySet().stream()
                .filter(each -> isUncertain(ShardedName.parse(each.getKey()), each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        lines.add(actors.size() + " replicated actors have a replica here. Any others will start with empty state");
        if (!uncertain.isEmpty()) {
            lines.add(uncertain.size() + " of them may lack their last changes, because too few replicas are here:");
            uncertain.stream().limit(MAX_LISTED).forEach(each -> lines.add("  " + each));
            if (uncertain.size() > MAX_LISTED) {
                lines.add("  and " + (uncertain.size() - MAX_LISTED) + " more");
            }
        }
        return lines;
    }

    /** Returns whether a quorum may have had a newer state. */
    private boolean isUncertain(ShardedName name, Survivors survivors) {
        var shard = name.shard();
        // A node keeps its data when it stops being a replica, so only the current holders count, if they are known.
        long present = countPresent(voters.voters()) >= voters.majority()
                ? countPresent(holdersOf(shard))
                : survivors.heads().size();
        return present < shard.replicas() - shard.requiredAcks() + 1
                || stale.judge(shard, survivors.heads()) != Verdict.CURRENT;
    }
}
