package dev.casty.cluster.offline;

import dev.casty.cluster.directory.RestoredBindings;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.replicated.quorum.ReplicaState;
import dev.casty.cluster.shard.Shard;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.RestoredJournal;
import dev.casty.runtime.storage.journal.StoredStates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Creates the journals of a {@link NewCluster} from a backup. Unlike a {@link ClusterRescue}, it has a quorum of every
 * shard and so never has to guess: the first journal receives exactly the states that each shard's next owner would have
 * recovered. Every journal keeps its unreplicated states and its replicas of {@code ONE} actors. Only one state at a time
 * is in memory.
 */
final class ClusterRestore {
    private final List<RestoredJournal> journals;
    private final BackupQuorums quorums;
    private long replicatedStates;

    ClusterRestore(List<RestoredJournal> journals) {
        this.journals = journals;
        quorums = new BackupQuorums(
                journals.stream().map(each -> metadataOf(each.source())).toList());
    }

    private static Map<String, Stored> metadataOf(StoredStates journal) {
        var keys = new ArrayList<String>();
        journal.anyKeyMatches(key -> {
            if (BackupQuorums.isMetadata(key)) {
                keys.add(key);
            }
            return false; // visits all keys
        });
        return keys.stream().collect(Collectors.toMap(key -> key, journal::read));
    }

    /** Returns the lines of the report. */
    List<String> run(RandomGenerator random, Instant now) {
        quorums.shortfall(id -> "journal " + Long.toHexString(id)).ifPresent(reason -> {
            throw new JournalException("the backup can't be restored, because " + reason);
        });
        var report = new ArrayList<String>();
        for (int index = 0; index < journals.size(); index++) {
            report.add("unreplicated and ONE states of " + journals.get(index).node() + ": " + copyStates(index));
        }
        report.addFirst("replicated states: " + replicatedStates);
        RestoredBindings.restore(journals);
        if (quorums.hasFounders()) {
            writeIdentity(new NewCluster(random.nextLong(1, Long.MAX_VALUE), quorums.voters()), now);
        }
        return report;
    }

    /** Returns the number of states that stay in this journal. */
    private long copyStates(int index) {
        var journal = journals.get(index);
        var count = new AtomicLong();
        journal.source().forEach((key, stored) -> {
            if (key.startsWith(OfflineReplica.PREFIX)) {
                copyIfNewest(index, key, stored);
            } else if (!BackupQuorums.isMetadata(key) && !RestoredBindings.isKey(key)) {
                journal.target().put(key, stored.entries());
                count.incrementAndGet();
            }
        });
        return count.get();
    }

    /**
     * Copies a replica unless another has precedence. Only the shard's current holders count, because others may still
     * have an actor that was deleted, or a write that was never acknowledged.
     */
    private void copyIfNewest(int index, String key, Stored stored) {
        var assignment =
                quorums.assignments().getOrDefault(OfflineReplica.nameOf(key).shard(), ShardAssignment.NONE);
        var newest = ReplicaState.EMPTY;
        int source = -1;
        for (long holder : assignment.authoritativeReplicas()) {
            int at = quorums.indexOf(holder);
            if (at >= 0) {
                var replica = OfflineReplica.read(
                        (at == index ? stored : journals.get(at).source().read(key)).entries());
                if (assignment.baseline().accepts(holder, replica.head().epoch())
                        && replica.head().compareTo(newest.head()) > 0) {
                    newest = replica;
                    source = at;
                }
            }
        }
        if (source == index && !newest.entries().isEmpty()) {
            journals.getFirst().target().put(key, List.of(ClusterStateForm.entryOf(newest)));
            replicatedStates++;
        }
    }

    /** The epochs follow the clock, so that fencing tokens also increase when the same backup is restored again. */
    private void writeIdentity(NewCluster cluster, Instant now) {
        var epochs = new TreeMap<Shard, Long>();
        quorums.assignments()
                .forEach((shard, assignment) ->
                        epochs.put(shard, Math.max(assignment.epoch() + NewCluster.EPOCH_GAP, now.toEpochMilli())));
        cluster.writeFounder(epochs, writerOf(journals.getFirst()));
        journals.stream().skip(1).forEach(each -> cluster.writeMember(writerOf(each)));
    }

    private static BiConsumer<String, Entry> writerOf(RestoredJournal journal) {
        return (key, entry) -> journal.target().put(key, List.of(entry));
    }
}
