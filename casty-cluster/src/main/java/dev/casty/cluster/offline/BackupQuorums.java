package dev.casty.cluster.offline;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.StorageRoster;
import dev.casty.cluster.replicated.journal.StaleJournalReset;
import dev.casty.cluster.replicated.journal.StorageId;
import dev.casty.cluster.replicated.paxos.Acceptor;
import dev.casty.cluster.replicated.paxos.VoterConfigStore;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.journal.Stored;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * The decisions of the founders at the time when a backup was cut, as far as its journals know. If those include a majority of the
 * founders and a read quorum of every shard, they contain every acknowledged write. A backup and its restore both check
 * that here.
 */
public final class BackupQuorums {
    private static final String ASSIGNMENTS = Acceptor.keyOf("shard/");

    private final List<Function<String, Stored>> journals;
    private final List<Long> storageIds;
    private final VoterConfig voters;
    private final SortedMap<Shard, ShardAssignment> assignments = new TreeMap<>();

    /** Takes the {@linkplain #isMetadata metadata} of each journal. */
    public BackupQuorums(List<Map<String, Stored>> metadata) {
        journals = metadata.stream()
                .<Function<String, Stored>>map(each -> key -> each.getOrDefault(key, new Stored(0, List.of())))
                .toList();
        storageIds = journals.stream().map(StorageId::readUnlessStale).toList();
        voters = journals.stream()
                .map(VoterConfigStore::newestIn)
                .max(Comparator.comparingLong(VoterConfig::number))
                .orElse(VoterConfig.NONE);
        metadata.stream()
                .flatMap(each -> each.keySet().stream())
                .filter(key -> key.startsWith(ASSIGNMENTS))
                .distinct()
                .map(key -> Shard.parse(key.substring(ASSIGNMENTS.length())))
                .forEach(shard -> assignments.put(shard, ShardAssignment.of(read(ShardAssignment.register(shard)))));
    }

    /** Returns whether a journal key describes the node's part in its cluster. Their number doesn't grow with actors. */
    public static boolean isMetadata(String key) {
        return StaleJournalReset.isPromiseOrIdentity(key)
                || key.equals(VoterConfigStore.KEY)
                || key.startsWith(OfflineReplica.FORMER_ID_PREFIX);
    }

    private Register read(String register) {
        return Acceptor.highestAccepted(journals, register);
    }

    /** Returns whether the journals know of founders, without which there are no actors with a quorum. */
    public boolean hasFounders() {
        return !voters.voters().isEmpty();
    }

    VoterConfig voters() {
        return voters;
    }

    SortedMap<Shard, ShardAssignment> assignments() {
        return assignments;
    }

    /** Returns the index of the journal with this storage ID, or -1. */
    int indexOf(long storageId) {
        return storageIds.indexOf(storageId);
    }

    /** Returns the storage IDs that the cluster counted on, but that none of the journals has. */
    public SortedSet<Long> absent() {
        var absent = new TreeSet<>(voters.voters());
        absent.addAll(StorageRoster.of(read(StorageRoster.REGISTER)).stores());
        storageIds.forEach(absent::remove);
        return absent;
    }

    /** Returns why acknowledged writes may be missing, if they may. */
    public Optional<String> shortfall(LongFunction<String> names) {
        if (hasFounders() && countPresent(voters.voters()) < voters.majority()) {
            return Optional.of("a majority of the founders is needed, but " + describeAbsent(voters.voters(), names));
        }
        for (var each : assignments.entrySet()) {
            var holders = each.getValue().authoritativeReplicas();
            if (countPresent(holders) < each.getKey().readQuorum(holders.size())) {
                return Optional.of("a quorum of the replicas of shard " + each.getKey() + " is needed, but "
                        + describeAbsent(holders, names));
            }
        }
        return Optional.empty();
    }

    private long countPresent(List<Long> stores) {
        return stores.stream().filter(storageIds::contains).count();
    }

    private String describeAbsent(List<Long> stores, LongFunction<String> names) {
        return "these are missing: "
                + stores.stream()
                        .filter(each -> !storageIds.contains(each))
                        .map(names::apply)
                        .collect(Collectors.joining(", "));
    }
}
