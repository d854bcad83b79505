package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.replicated.quorum.ReplicationMessage.Ack;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetched;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Heads;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Response;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.RoundFailed;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.StaleEpoch;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardPrimary;
import dev.casty.cluster.shard.StateUnavailableException;
import dev.casty.journal.Entry;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The primary of a replicated shard for one epoch, which orders writes and acknowledges them once enough replicas have
 * them. The protocol is Vertical Paxos (Lamport, Malkhi and Zhou, PODC 2009), with actor states in place of commands:
 *
 * <pre>
 *  READING   asks the previous replicas for their heads; they promise to reject older epochs
 *  FETCHING  a read quorum has responded, which covers every acknowledged write; fetches what is missing locally
 *  SYNCING   sends each replica of this epoch what it lacks
 *  SYNCED    a quorum is up to date; the authority can record that the previous replicas are no longer needed
 *  OPEN      the authority has recorded that; accepts writes and sends them to every replica
 *  CLOSED    a newer epoch exists, or too few replicas respond
 * </pre>
 *
 * <p>A replica that is late or has missed a write catches up concurrently with new writes, and counts toward the quorum
 * from then on. Until then it may hold stale copies, which the next primary recognizes by the {@link Baseline}.
 *
 * <p>Runs on the loop.
 */
public final class QuorumPrimary implements ShardPrimary {
    private final Shard shard;
    private final long epoch;
    private final ReplicaSet replicaSet;
    private final ReplicaStore store;
    private final ReplicaTraffic traffic;
    private final Effects effects;
    private final ReplicaStreams streams;
    /** The local store's heads at the start of the epoch; null until its promise is durable. */
    private @Nullable Map<String, ReplicaHead> initialHeads;

    /** Readable from any thread. */
    private volatile Phase phase = Phase.READING;

    private final StateFetcher fetcher;
    private Baseline baseline = Baseline.NONE;
    private long position;

    /** The progress of large entries at the last tick, and when it last changed; null if there have been none. */
    private long sendProgress;

    private @Nullable Long lastProgressAt;
    /** Whether this epoch continues one that was serving on the same node, so the local store is already up to date. */
    private volatile boolean continuesOwnership;

    private volatile Object ownershipToken = new Object();
    /** Writes that arrived before the epoch opened. They go to a successor if it never does. */
    private final List<Consumer<QuorumPrimary>> deferred = new ArrayList<>();

    private final PendingWrites pending = new PendingWrites();

    private final Tombstones tombstones = new Tombstones();

    private enum Phase {
        READING,
        FETCHING,
        SYNCING,
        SYNCED,
        OPEN,
        CLOSED
    }

    /**
     * The stores that take part in an epoch.
     *
     * @param self the primary's own store, which is one of the replicas
     * @param replicas the stores of this epoch
     * @param previous the stores of the last epoch that was opened; empty if there was none
     * @param baseline the previous stores that were up to date when their epoch was opened
     */
    public record ReplicaSet(long self, List<Long> replicas, List<Long> previous, Baseline baseline) {
        public ReplicaSet {
            replicas = List.copyOf(replicas);
            previous = List.copyOf(previous);
        }
    }

    /** The primary's network, clock and lifecycle callbacks. */
    public interface Effects {
        /** Sends a message to a store's node. If it is lost, so are all later ones until {@link #reachable}. */
        void send(long store, ReplicationMessage message);

        /** Called when a quorum of the new replicas is up to date, so that the previous ones are no longer needed. */
        void synced(QuorumPrimary primary);

        /** Called when the primary has closed, after it has failed its unacknowledged writes. */
        void closed(QuorumPrimary primary, String reason);

        /** Called when a tombstone is purged. Every replica has the deletion, so no older state can reappear. */
        default void tombstonePurged(String key) {}

        long nanoTime();

        /** Returns the name of a store's node, for error messages. */
        default String nameOf(long store) {
            return Long.toHexString(store);
        }
    }

    public QuorumPrimary(
            Shard shard,
            long epoch,
            ReplicaSet replicaSet,
            ReplicaStore store,
            ReplicaTraffic traffic,
            Effects effects) {
        this.traffic = traffic;
        this.shard = shard;
        this.epoch = epoch;
        this.replicaSet = replicaSet;
        this.store = store;
        this.effects = effects;
        streams = new ReplicaStreams(replicaSet, each -> new ReplicaStream(this, store, traffic, each));
        fetcher = new StateFetcher(this, store, traffic, effects);
    }

    @Override
    public Shard shard() {
        return shard;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    public ReplicaSet replicaSet() {
        return replicaSet;
    }

    @Override
    public boolean isOpen() {
        return phase == Phase.OPEN;
    }

    /** The token survives a change of replicas. */
    @Override
    public @Nullable Object ownershipToken() {
        return phase == Phase.OPEN || (continuesOwnership && phase != Phase.CLOSED) ? ownershipToken : null;
    }

    @Override
    public boolean isClosed() {
        return phase == Phase.CLOSED;
    }

    /** Returns whether {@link #tick} needs to be called. */
    public boolean isBusy() {
        return phase != Phase.OPEN || !pending.isEmpty() || !streams.areSynced();
    }

    /** Returns whether a store has been sent all writes, so that its node could take over. */
    public boolean isSynced(long replica) {
        return streams.isSynced(replica);
    }

    /** Returns the number of unacknowledged writes for each other replica. */
    public Map<Long, Long> lag() {
        return streams.lag(position);
    }

    /** Returns this epoch's baseline, which is fixed when {@link Effects#synced} is called. */
    public Baseline baseline() {
        return baseline;
    }

    // ---- opening

    @Override
    public void start() {
        if (replicaSet.replicas().size() < shard.quorum()) {
            close("it needs " + shard.quorum() + " nodes for its copies, but has only "
                    + replicaSet.replicas().size());
            return;
        }
        long now = effects.nanoTime();
        store.promise(shard, epoch, durable -> {
            if (phase == Phase.CLOSED) {
                return;
            }
            if (!durable || store.epoch(shard) != epoch) {
                close("the local replica has seen the newer epoch " + store.epoch(shard));
                return;
            }
            initialHeads = store.heads(shard);
            startFetching();
        });
        streams.others().forEach(each -> streams.to(each).startRound(now));
    }

    /**
     * Takes over from this node's primary of the previous epoch, including its unacknowledged writes. They are in the
     * local store, so the initial sync replicates them. Call before {@link #start}.
     */
    public void takeOverFrom(QuorumPrimary predecessor) {
        continuesOwnership = predecessor.ownershipToken() != null;
        ownershipToken = predecessor.ownershipToken;
        pending.takeOver(predecessor.pending, effects.nanoTime());
        deferred.addAll(predecessor.deferred);
        predecessor.deferred.clear();
        predecessor.stop();
    }

    /** Handles a backup's response. */
    public void received(long from, Response response) {
        if (phase == Phase.CLOSED || response.epoch() != epoch) {
            return;
        }
        if (response instanceof StaleEpoch refused) {
            close("a replica has seen the newer epoch " + refused.newer());
            return;
        }
        var stream = streams.find(from);
        if (stream == null) {
            return;
        }
        long now = effects.nanoTime();
        switch (response) {
            case Heads heads -> {
                if (stream.onHeads(heads)) {
                    onHeadsReceived(stream);
                }
            }
            case Fetched fetched -> {
                if (phase == Phase.FETCHING) {
                    fetcher.received(from, fetched.key(), fetched.chunk());
                }
            }
            case Ack ack -> {
                if (stream.isRound(ack.round())) {
                    stream.acknowledge(ack.index(), now);
                    advance();
                }
            }
            case RoundFailed lost -> {
                if (stream.isRound(lost.round())) {
                    stream.startRound(now);
                }
            }
            case StaleEpoch _ -> {}
        }
    }

    private void onHeadsReceived(ReplicaStream stream) {
        if (phase == Phase.READING) {
            startFetching();
        } else if (phase != Phase.FETCHING && replicaSet.replicas().contains(stream.replica())) {
            stream.sync(store.heads(shard));
            advance();
        }
    }

    /** Starts fetching once a read quorum of the previous replicas has reported its heads. */
    private void startFetching() {
        var local = initialHeads;
        if (phase != Phase.READING || local == null) {
            return;
        }
        long known = replicaSet.previous().stream()
                .filter(each -> each == replicaSet.self() || streams.to(each).hasAllHeads())
                .count();
        if (known < shard.readQuorum(replicaSet.previous().size())) {
            return;
        }
        phase = Phase.FETCHING;
        var reported = new LinkedHashMap<Long, Map<String, ReplicaHead>>();
        for (long each : replicaSet.previous()) {
            if (each == replicaSet.self()) {
                reported.put(each, local);
            } else if (streams.to(each).hasAllHeads()) {
                reported.put(each, streams.to(each).heads());
            }
        }
        fetcher.start(local, reported, replicaSet.baseline());
        startSyncing();
    }

    /** Starts syncing the backups once the local store is up to date. */
    void startSyncing() {
        if (phase != Phase.FETCHING || !fetcher.isDone()) {
            return;
        }
        phase = Phase.SYNCING;
        for (long each : replicaSet.replicas()) {
            if (each != replicaSet.self()) {
                streams.to(each).sync(store.heads(shard));
            }
        }
        advance();
    }

    /** From now on, only the replicas of this epoch are authoritative. */
    @Override
    public void open() {
        if (phase == Phase.SYNCED) {
            phase = Phase.OPEN;
            streams.dropPrevious();
            store.deleted(shard).forEach(each -> tombstones.add(0, each, storedHead(each)));
            advance();
            runDeferred();
        }
    }

    /** Called when a store's node becomes reachable. Earlier messages to it may have been lost. */
    public void reachable(long replica) {
        if (phase != Phase.CLOSED && streams.others().contains(replica)) {
            streams.to(replica).startRound(effects.nanoTime());
        }
    }

    /** Drives retries, and times out writes that have waited longer than the given time. */
    public void tick(long timeoutNanos) {
        long now = effects.nanoTime();
        if (phase == Phase.CLOSED) {
            return;
        }
        for (long each : phase == Phase.OPEN ? replicaSet.replicas() : streams.others()) {
            if (each != replicaSet.self()
                    && !(phase == Phase.FETCHING && streams.to(each).hasAllHeads())) {
                streams.to(each).retry(now);
            }
        }
        fetcher.retry(now);
        long progress = replicaSet.replicas().stream()
                .mapToLong(each -> traffic.large.sendProgress(each, shard))
                .sum();
        if (progress != sendProgress) {
            sendProgress = progress;
            lastProgressAt = now;
        }
        if (pending.hasOlderThan(now - timeoutNanos) && !isTransferring(timeoutNanos)) {
            close("too few replicas responded within " + timeoutNanos / 1_000_000 + " ms; no response from "
                    + laggingReplicas());
        }
    }

    @Override
    public String whyNotOpen() {
        if (phase == Phase.READING && initialHeads != null) {
            return "too few of the nodes that had its copies are responding. Start "
                    + streams.describeUnresponsivePrevious(effects::nameOf)
                    + ". If their journals are lost, use \"casty-journal rescue\" to recover from the remaining copies";
        }
        return "too few replicas are responding. Start " + laggingReplicas()
                + ", or wait for other nodes to replace them";
    }

    /** Returns whether a large entry has advanced within the given time, so that a replica is slow but not silent. */
    public boolean isTransferring(long withinNanos) {
        return lastProgressAt != null && effects.nanoTime() - lastProgressAt < withinNanos;
    }

    private String laggingReplicas() {
        return streams.describeLagging(position, effects::nameOf);
    }

    // ---- reads and writes

    /** Returns the head that the next entry of a key must follow. */
    public ReplicaHead head(String key) {
        var known = storedHead(key);
        return known.equals(ReplicaHead.NONE) ? tombstones.head() : known;
    }

    /** Returns the head of a key in the local store. */
    ReplicaHead storedHead(String key) {
        return store.head(shard, key);
    }

    @Override
    public boolean isUnknown(String key) {
        return phase == Phase.OPEN && storedHead(key).equals(ReplicaHead.NONE);
    }

    @Override
    public void read(String key, Consumer<Stored> reader) {
        store.read(key, state -> {
            var head = state.head().equals(ReplicaHead.NONE) ? tombstones.head() : state.head();
            reader.accept(new Stored(head.sequence(), state.entries()));
        });
    }

    @Override
    public Stream<String> keysFrom(String first) {
        return store.keysFrom(shard, first);
    }

    /** Includes keys that have only a tombstone. */
    @Override
    public void findKeys(Consumer<Collection<String>> found) {
        found.accept(store.heads(shard).keySet());
    }

    /** Notifies the receipt on the loop, once as many replicas have the write as the consistency level requires. */
    @Override
    public void append(String key, long sequence, Entry entry, Receipt receipt) {
        if (continuesOwnership && phase != Phase.OPEN && phase != Phase.CLOSED) {
            deferred.add(primary -> primary.append(key, sequence, entry, receipt));
            return;
        }
        if (phase != Phase.OPEN) {
            receipt.failed(new StateUnavailableException(key + " is no longer owned by this node"));
            return;
        }
        if (store.epoch(shard) != epoch) {
            // The local store has promised a newer epoch, whose primary would not see this write.
            close("the local replica has seen the newer epoch " + store.epoch(shard));
            receipt.failed(new StateUnavailableException(key + " is no longer owned by this node"));
            return;
        }
        if (shard.requiredAcks() > replicaSet.replicas().size()) {
            receipt.failed(new StateUnavailableException(key + " can't be written: it needs " + shard.requiredAcks()
                    + " replicas, but has only " + replicaSet.replicas().size() + " nodes for them"));
            return;
        }
        // A key without a state may start at any sequence number, because it continues above purged tombstones.
        boolean isNewKey = storedHead(key).equals(ReplicaHead.NONE);
        if (isNewKey ? sequence < 1 : sequence != storedHead(key).sequence() + 1) {
            receipt.failed(new StateUnavailableException("entry " + sequence + " of " + key
                    + " does not follow the last entry, " + head(key).sequence()));
            return;
        }
        var head = new ReplicaHead(epoch, sequence);
        long at = ++position;
        pending.add(at, key, effects.nanoTime(), receipt);
        streams.all().forEach(each -> each.append(key, head, entry, at));
        if (entry.kind() == Entry.Kind.DELETION) {
            tombstones.add(at, key, head);
        }
        store.append(shard, key, head, entry, durable -> {
            if (durable) {
                streams.written(at);
                advance();
            } else {
                close("a write to the local journal failed");
            }
        });
    }

    /** Advances the phase, completes writes and purges tombstones, according to the acknowledgments so far. */
    private void advance() {
        if (phase == Phase.SYNCING && streams.durableOn(shard.quorum()) >= 0) {
            phase = Phase.SYNCED;
            baseline = new Baseline(epoch, streams.upToDate());
            effects.synced(this);
        }
        if (phase == Phase.OPEN) {
            pending.acknowledge(streams.durableOn(shard.requiredAcks()));
            if (!tombstones.isEmpty()) {
                tombstones.purgeUpTo(streams.durableOn(replicaSet.replicas().size()), this::purgeTombstone);
            }
        }
    }

    /** Purges a tombstone that all replicas have. A store that lacks it is no replica, so its copy is ignored. */
    private void purgeTombstone(String key, ReplicaHead deletion) {
        if (store.epoch(shard) == epoch && storedHead(key).equals(deletion)) {
            store.drop(shard, key, durable -> {});
            streams.all().forEach(each -> each.drop(key));
            effects.tombstonePurged(key);
        }
    }

    /** Fails the unacknowledged writes, each of which may or may not have been stored. */
    @Override
    public void close(String reason) {
        if (phase == Phase.CLOSED) {
            return;
        }
        stop();
        pending.failAll(shard, reason);
        runDeferred();
        effects.closed(this, reason);
    }

    private void stop() {
        phase = Phase.CLOSED;
        streams.close();
        fetcher.close();
    }

    /** Returns whether writes can be acknowledged without a backup, by replicas that are less far behind. */
    boolean hasFasterQuorum(long replica) {
        return streams.countFaster(replica, traffic.writes) >= shard.requiredAcks();
    }

    private void runDeferred() {
        var writes = List.copyOf(deferred);
        deferred.clear();
        writes.forEach(each -> each.accept(this));
    }

    void send(long replica, ReplicationMessage message) {
        effects.send(replica, message);
    }

    /** Returns the number of writes in this epoch. */
    long position() {
        return position;
    }

    @Override
    public String toString() {
        return "shard " + shard + ", epoch " + epoch + ", " + phase + ", " + streams.all();
    }

    /** Returns a condition that holds once every replica has acknowledged the writes that were made before this call. */
    public BooleanSupplier watchReplication() {
        long goal = position;
        return () -> lag().values().stream().allMatch(writes -> position - writes >= goal);
    }
}
