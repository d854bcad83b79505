package dev.casty.cluster.offline;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.replicated.journal.StorageId;
import dev.casty.cluster.replicated.paxos.Acceptor;
import dev.casty.cluster.replicated.paxos.Reconfiguration;
import dev.casty.cluster.replicated.paxos.VoterConfigStore;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.journal.Entry;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The identity of a cluster that a rescue or a restore creates. One journal is its only founder and the only holder of
 * every shard, until other nodes take the vacant seats and receive replicas. Its nodes reject those of the old cluster.
 *
 * @param founder the new storage ID of that journal
 * @param previous the voters of the old cluster
 */
record NewCluster(long founder, VoterConfig previous) {
    /** Far above any epoch that a lost node may have promised, because fencing tokens must never decrease. */
    static final long EPOCH_GAP = 1_000_000;

    private VoterConfig voters() {
        return new VoterConfig(previous.number() + 1, List.of(founder), previous.targetSize(), List.of(founder));
    }

    /** Emits the entries of the founder's journal, which assign each shard with the given epoch and no owner. */
    void writeFounder(Map<Shard, Long> epochs, BiConsumer<String, Entry> journal) {
        epochs.forEach((shard, epoch) -> {
            var assignment = new ShardAssignment(epoch, 0, 0, List.of(founder), List.of(), true, Baseline.NONE);
            writeRegister(ShardAssignment.register(shard), assignment.toBytes(), journal);
        });
        writeRegister(Reconfiguration.REGISTER, Reconfiguration.settledValue(voters()), journal);
        writeMember(journal);
        journal.accept(StorageId.KEY, StorageId.entryOf(founder));
    }

    /** Emits the entry that ties a journal to this cluster. */
    void writeMember(BiConsumer<String, Entry> journal) {
        journal.accept(VoterConfigStore.KEY, VoterConfigStore.entryOf(voters()));
    }

    private void writeRegister(String register, byte[] value, BiConsumer<String, Entry> journal) {
        journal.accept(Acceptor.keyOf(register), Acceptor.entryOf(new Register(1, value), founder));
    }
}
