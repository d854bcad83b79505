package dev.casty.cluster.offline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.TestAssignments;
import dev.casty.cluster.replicated.journal.StorageId;
import dev.casty.cluster.replicated.paxos.Acceptor;
import dev.casty.cluster.replicated.paxos.VoterConfigStore;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.replicated.quorum.ReplicaHead;
import dev.casty.cluster.replicated.quorum.ReplicaState;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.offline.FileJournalStates;
import dev.casty.runtime.storage.journal.StoredStates;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes 1 and 2 have a replica from epoch 1. Epoch 5 was opened by nodes 3 and 4, which are its baseline. */
@Slow
class StaleReplicaDetectorTest {
    private static final String ACTOR = "quorum-3:/voucher";
    private static final String KEY = OfflineReplica.PREFIX + ACTOR;
    private static final Entry STATE = new Entry(Entry.Kind.SNAPSHOT, new byte[] {1});
    private static final Entry OLD_REPLICA =
            OfflineReplica.entryOf(new ReplicaState(new ReplicaHead(1, 1), List.of(STATE)));

    @TempDir
    Path folder;

    @BeforeEach
    void writeJournals() {
        var grant = new Register(1, TestAssignments.opened(List.of(3L, 4L, 5L), new Baseline(5, List.of(3L, 4L))));
        var register = ShardAssignment.register(ShardedName.parse(ACTOR).shard());
        var lostFounders = List.of(7L, 8L, 9L);
        for (long storageId = 1; storageId <= 4; storageId++) {
            write(storageId, StorageId.KEY, StorageId.entryOf(storageId));
            write(
                    storageId,
                    VoterConfigStore.KEY,
                    VoterConfigStore.entryOf(new VoterConfig(1, lostFounders, 3, lostFounders)));
        }
        write(3, Acceptor.keyOf(register), Acceptor.entryOf(grant, 3));
        write(1, KEY, OLD_REPLICA);
        write(2, KEY, OLD_REPLICA);
    }

    @Test
    void aCopyOmitsAnActorThatNoNodeOfTheBaselineHas() {
        assertThat(copy(1, 2, 3, 4)).isEqualTo(new Copied(0, List.of()));
    }

    @Test
    void aCopyIncludesAnUnchangedActorThatANodeOfTheBaselineHas() {
        write(4, KEY, OLD_REPLICA);

        assertThat(copy(1, 2, 3, 4)).isEqualTo(new Copied(1, List.of()));
    }

    @Test
    void aCopyNeedsConfirmationIfANodeOfTheBaselineIsMissing() {
        assertThat(copy(1, 2, 3))
                .isEqualTo(
                        new Copied(1, List.of("may have been deleted, because only stale replicas of them are here")));
    }

    @Test
    void aRescueRemovesTheReplicaOfADeletedActor() {
        var journals = LongStream.of(1, 2, 3, 4).mapToObj(this::open).toList();
        try {
            assertThat(new ClusterRescue(journals).run(true).getFirst()).startsWith("0 replicated actors");
            assertThat(journals.getFirst().keys()).doesNotContain(KEY);
        } finally {
            journals.forEach(OpenJournal::close);
        }
    }

    private record Copied(int entries, List<String> warnings) {}

    private Copied copy(long... storageIds) {
        var journals = LongStream.of(storageIds)
                .<StoredStates>mapToObj(storageId -> FileJournalStates.open(folder.resolve("store-" + storageId)))
                .toList();
        try {
            var selector = new NewestStateSelector(journals);
            var entries = new ArrayList<Entry>();
            journals.getFirst().forEach((key, stored) -> {
                if (key.equals(KEY)) {
                    entries.addAll(selector.newestReplica(0, key, stored));
                }
            });
            return new Copied(
                    entries.size(),
                    selector.warnings().stream().map(each -> each.text()).toList());
        } finally {
            journals.forEach(StoredStates::close);
        }
    }

    private OpenJournal open(long storageId) {
        return FileJournal.at(folder.resolve("store-" + storageId)).open();
    }

    private void write(long storageId, String key, Entry entry) {
        try (var journal = open(storageId)) {
            journal.append(key, 1, entry.kind(), entry.payload(), new Receipt() {
                @Override
                public void safe() {}

                @Override
                public void failed(JournalException cause) {}
            });
            assertThat(journal.read(key).entries()).hasSize(1);
        }
    }
}
