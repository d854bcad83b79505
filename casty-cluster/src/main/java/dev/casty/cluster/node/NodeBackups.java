package dev.casty.cluster.node;

import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.offline.BackupQuorums;
import dev.casty.cluster.replicated.ReplicatedStorage;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.host.BackupPeers;
import dev.casty.runtime.actor.host.PeerChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/** Connects the backups of a node's actor system to the other nodes. Thread-safe. */
final class NodeBackups implements BackupPeers {
    private final NodeComponents wiring;
    private final PeerChannel channel;

    NodeBackups(NodeComponents wiring, MessageLimits limits) {
        this.wiring = wiring;
        // Sending a response may block, except on the loop, and the journal's thread must not wait for the network.
        channel = new RequestChannel(
                wiring.view,
                wiring.links.requests(),
                wiring.local.name(),
                limits,
                RequestKind.BACKUP,
                request -> wiring.local
                        .answerBackup(request)
                        .whenCompleteAsync((response, failure) -> {}, wiring.loop::dispatch));
    }

    @Override
    public PeerChannel channel() {
        return channel;
    }

    @Override
    public Duration lease() {
        return Duration.ofNanos(wiring.settings.leaseNanos());
    }

    @Override
    public Optional<String> refusal() {
        if (wiring.mode instanceof StorageMode.WithAuthority) {
            return Optional.of("a cluster with an external authority can't be backed up while it runs, because the"
                    + " authority can't be paused with the journals. Stop all nodes, and copy both");
        }
        return Optional.empty(); // a shared journal refuses by itself, with its kind
    }

    @Override
    public boolean isJournalCurrent() {
        return replicas().filter(ReplicatedStorage::isJournalCurrent).isPresent();
    }

    private Optional<ReplicatedStorage> replicas() {
        return ReplicatedStorage.of(wiring.sharding);
    }

    @Override
    public boolean isMetadata(String key) {
        return BackupQuorums.isMetadata(key);
    }

    @Override
    public CompletableFuture<List<String>> checkQuorums(List<Map<String, Stored>> metadata) {
        var quorums = new BackupQuorums(metadata);
        return CompletableFuture.supplyAsync(() -> check(quorums), wiring.loop::execute);
    }

    /** Runs on the loop, which knows the names of the journals. */
    private List<String> check(BackupQuorums quorums) {
        if (!quorums.hasFounders() && !replicas().orElseThrow().founders().isEmpty()) {
            throw new IllegalStateException("it has the journal of no founder");
        }
        var storages = wiring.sharding.storages();
        LongFunction<String> names = id -> id == wiring.sharding.storageId() ? storages.ownName() : storages.nameOf(id);
        quorums.shortfall(names).ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
        return quorums.absent().stream().map(names::apply).toList();
    }
}
