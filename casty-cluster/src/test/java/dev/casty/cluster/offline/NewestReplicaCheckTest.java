package dev.casty.cluster.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.TestAssignments;
import dev.casty.cluster.replicated.eventual.VersionStore;
import dev.casty.cluster.replicated.journal.StorageId;
import dev.casty.cluster.replicated.paxos.Acceptor;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.replicated.quorum.ReplicaHead;
import dev.casty.cluster.replicated.quorum.ReplicaState;
import dev.casty.cluster.replicated.versions.VectorVersion;
import dev.casty.cluster.replicated.versions.VersionedState;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.journal.Entry;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Edits an actor as the journal tool does. Nodes 2 and 3 have opened the current epoch, which node 1 has missed. */
class NewestReplicaCheckTest {
    private static final long EPOCH = 5;
    private static final ShardedName NAME = new ShardedName(Consistency.QUORUM, 3, "cart");
    private static final String QUORUM = OfflineReplica.PREFIX + NAME.key();
    private static final String ONE = VersionStore.PREFIX + new ShardedName(Consistency.ONE, 3, "cart").key();
    private static final List<Entry> STATE = List.of(
            ShardedEntry.wrap(Entry.Kind.SNAPSHOT, new byte[] {1}, new EncodedSpec("Cart", new byte[0], false)));
    private static final Entry EDIT = new Entry(Entry.Kind.CHANGE, new byte[] {2});
    private static final ReplicaHead STALE = new ReplicaHead(EPOCH - 1, 9);
    private static final ReplicaHead CURRENT = new ReplicaHead(EPOCH, 1);
    private static final ReplicaHead NEWER = new ReplicaHead(EPOCH, 2);
    private static final VectorVersion VERSION = VectorVersion.NONE.incremented(1, 0);

    private final ClusterStateForm form = new ClusterStateForm();
    private final Map<Integer, OpenJournal> journals = new HashMap<>();

    @BeforeEach
    void openJournals() {
        for (int node = 1; node <= 3; node++) {
            journals.put(node, new MemoryJournal().open());
            write(StorageId.KEY, StorageId.entryOf(node), node);
        }
        var assignment = TestAssignments.opened(List.of(1L, 2L, 3L), new Baseline(EPOCH, List.of(2L, 3L)));
        write(
                Acceptor.keyOf(ShardAssignment.register(NAME.shard())),
                Acceptor.entryOf(new Register(1, assignment), 2),
                2);
    }

    @AfterEach
    void closeJournals() {
        journals.values().forEach(OpenJournal::close);
    }

    @Test
    void aReplicaThatHasMissedTheDeletionIsNotEdited() {
        write(QUORUM, replica(STALE), 1);

        assertRefused("only stale replicas of quorum-3:/cart.", QUORUM, 1, 2, 3);
    }

    @Test
    void anOldReplicaIsEditedOnlyWithTheJournalThatConfirmsIt() {
        write(QUORUM, replica(STALE), 1, 3);

        assertRefused("only stale replicas of quorum-3:/cart.", QUORUM, 1, 2);
        assertEdited(QUORUM, 1, 2, 3);
    }

    @Test
    void theFirstJournalMustHaveTheNewestReplicaOfAChild() {
        write(QUORUM, replica(CURRENT), 1, 2, 3);
        write(QUORUM + "/item", replica(CURRENT), 1);
        write(QUORUM + "/item", replica(NEWER), 2, 3);

        assertRefused("node-2 has a newer replica of quorum-3:/cart/item than node-1", QUORUM, 1, 2, 3);
        assertEdited(QUORUM, 2, 1, 3);
    }

    @Test
    void theFirstJournalMustHaveEveryDescendant() {
        write(QUORUM, replica(CURRENT), 1, 2, 3);
        write(QUORUM + "/item/note", replica(CURRENT), 2, 3);

        assertRefused("node-2 has a newer replica of quorum-3:/cart/item/note", QUORUM, 1, 2, 3);
    }

    @Test
    void aStaleReplicaOfADeletedChildIsIgnored() {
        write(QUORUM, replica(CURRENT), 2, 3);
        write(QUORUM + "/item", replica(STALE), 1);

        assertEdited(QUORUM, 2, 1, 3);
    }

    @Test
    void anActorWithALongerNameIsNotAChild() {
        write(QUORUM, replica(CURRENT), 1, 2, 3);
        write(QUORUM + "-2", replica(NEWER), 2, 3);

        assertEdited(QUORUM, 1, 2, 3);
    }

    @Test
    void theFirstJournalMustHaveTheNewestVersionOfAChild() {
        write(ONE, replica(VERSION), 1, 2, 3);
        write(ONE + "/item", replica(VERSION), 1);
        write(ONE + "/item", replica(VERSION.incremented(2, 0)), 2);

        assertRefused("node-2 has a newer replica of one-3:/cart/item than node-1", ONE, 1, 2, 3);
        assertRefused("node-2 has a newer replica of one-3:/cart/item than node-3", ONE, 3, 2, 1);
        assertEdited(ONE, 2, 1, 3);
    }

    @Test
    void theParentOfADivergedChildIsNotEdited() {
        write(ONE, replica(VERSION), 1, 2, 3);
        write(ONE + "/item", replica(VERSION.incremented(1, 0)), 1);
        write(ONE + "/item", replica(VERSION.incremented(2, 0)), 2);

        assertRefused("the replicas of one-3:/cart/item have diverged", ONE, 1, 2, 3);
    }

    private void assertRefused(String reason, String key, int... nodes) {
        assertThatIllegalStateException().isThrownBy(() -> edit(key, nodes)).withMessageContaining(reason);
    }

    private void assertEdited(String key, int... nodes) {
        assertThat(form.read(key, List.of(edit(key, nodes))).getLast().payload())
                .isEqualTo(EDIT.payload());
    }

    private Entry edit(String key, int... nodes) {
        var named = new LinkedHashMap<String, OpenJournal>();
        for (int node : nodes) {
            named.put("node-" + node, journals.get(node));
        }
        return form.nextForAll(key, named, EDIT);
    }

    private static Entry replica(ReplicaHead head) {
        return OfflineReplica.entryOf(new ReplicaState(head, STATE));
    }

    private static Entry replica(VectorVersion version) {
        return VersionStore.entryOf(new VersionedState(version, 1, STATE));
    }

    private void write(String key, Entry entry, int... nodes) {
        for (int node : nodes) {
            journals.get(node).append(key, 1, entry.kind(), entry.payload(), CallbackReceipt.IGNORED);
            assertThat(journals.get(node).read(key).entries()).hasSize(1);
        }
    }
}
