package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetch;
import dev.casty.cluster.shard.Baseline;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Brings a new primary up to date by fetching the newest state of each key from the previous epoch's replicas. States
 * arrive in chunks; if a transfer stalls, the next replica that has the state is tried. The node's
 * {@link ReplicaTraffic} limits how many are requested at once. Runs on the loop.
 */
final class StateFetcher {
    /** The time without a chunk after which a transfer is restarted. */
    private static final long STALL_TIMEOUT_NANOS = 2_000_000_000;

    private final QuorumPrimary primary;
    private final ReplicaStore store;
    private final ReplicaTraffic traffic;
    private final QuorumPrimary.Effects effects;
    /** The transfers that have been requested. */
    private final Map<String, Transfer> transfers = new HashMap<>();

    private final Deque<Transfer> queued = new ArrayDeque<>(1);
    private final Runnable resume = this::fetchQueued;
    /** The number of stale local copies whose removal is not durable yet. */
    private int dropping;

    StateFetcher(QuorumPrimary primary, ReplicaStore store, ReplicaTraffic traffic, QuorumPrimary.Effects effects) {
        this.primary = primary;
        this.store = store;
        this.traffic = traffic;
        this.effects = effects;
    }

    /** The transfer of one key's state. */
    private static final class Transfer {
        private final String key;
        private final ReplicaHead wanted;
        private final List<Long> sources;
        private int next;
        /** The replica that was asked last. Late chunks from an earlier one must not be mixed with its chunks. */
        private long source;

        private long reservedBytes;
        private long receivedBytes;
        private long lastProgress;
        private long fragments;
        private boolean started;
        private boolean written;

        Transfer(String key, ReplicaHead wanted, List<Long> sources) {
            this.key = key;
            this.wanted = wanted;
            this.sources = sources;
        }
    }

    /**
     * Fetches the current copies that the local store lacks, and drops its stale ones.
     *
     * @param local the copies in the local store
     * @param reported the copies in a read quorum of the former stores, which may include the local one
     */
    void start(Map<String, ReplicaHead> local, Map<Long, Map<String, ReplicaHead>> reported, Baseline baseline) {
        var current = current(reported, baseline);
        current.forEach((key, head) -> {
            if (!head.equals(local.get(key))) {
                queued.add(new Transfer(key, head, sources(reported, key, head)));
            }
        });
        var stale = local.keySet().stream()
                .filter(each -> !current.containsKey(each))
                .toList();
        dropping = stale.size();
        stale.forEach(this::drop);
        fetchQueued();
    }

    private static Map<String, ReplicaHead> current(Map<Long, Map<String, ReplicaHead>> reported, Baseline baseline) {
        var current = new TreeMap<String, ReplicaHead>();
        reported.forEach((source, heads) -> heads.forEach((key, head) -> {
            if (baseline.accepts(source, head.epoch())) {
                current.merge(key, head, BinaryOperator.maxBy(Comparator.naturalOrder()));
            }
        }));
        return current;
    }

    private static List<Long> sources(Map<Long, Map<String, ReplicaHead>> reported, String key, ReplicaHead head) {
        return reported.entrySet().stream()
                .filter(each -> head.equals(each.getValue().get(key)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The epoch must not open before the drop is durable: if it failed, the stale copy would become current. */
    private void drop(String key) {
        store.drop(primary.shard(), key, durable -> {
            if (durable) {
                dropping--;
                primary.startSyncing();
            } else {
                primary.close("a write to the local journal failed");
            }
        });
    }

    private void fetchQueued() {
        while (!queued.isEmpty() && traffic.fetches.admits(nextSource(queued.element()), resume)) {
            fetch(queued.remove());
        }
    }

    private long nextSource(Transfer transfer) {
        return transfer.sources.stream()
                .filter(each -> !traffic.isStalled(each))
                .findFirst()
                .orElse(transfer.sources.get(transfer.next % transfer.sources.size()));
    }

    private void fetch(Transfer transfer) {
        transfer.started = false;
        transfer.lastProgress = effects.nanoTime();
        transfer.source = nextSource(transfer);
        transfer.next++;
        transfer.receivedBytes = 0;
        transfer.fragments = traffic.large.receiveProgress(transfer.source);
        transfer.reservedBytes = traffic.estimatedFetchBytes();
        traffic.fetches.charge(transfer.source, transfer.reservedBytes);
        transfers.put(transfer.key, transfer);
        effects.send(transfer.source, new Fetch(primary.shard(), primary.epoch(), transfer.key));
    }

    private void end(Transfer transfer) {
        if (transfers.remove(transfer.key, transfer)) {
            traffic.fetches.release(transfer.source, transfer.reservedBytes);
        }
    }

    void received(long from, String key, StateChunk chunk) {
        var transfer = transfers.get(key);
        if (transfer == null
                || transfer.source != from
                || transfer.written
                || !chunk.head().equals(transfer.wanted)) {
            return;
        }
        if (!chunk.first() && !transfer.started) {
            return; // The first chunk was lost.
        }
        transfer.started = true;
        transfer.lastProgress = effects.nanoTime();
        transfer.written = chunk.last();
        transfer.receivedBytes += chunk.payloadBytes();
        store.install(primary.shard(), key, chunk, durable -> {
            if (!durable) {
                primary.close("a write to the local journal failed");
            } else if (chunk.last()) {
                traffic.onFetched(from, transfer.receivedBytes);
                end(transfer);
                primary.startSyncing();
            }
        });
    }

    /** Restarts stalled transfers. */
    void retry(long now) {
        for (var each : transfers.values()) {
            long fragments = traffic.large.receiveProgress(each.source);
            each.lastProgress = fragments == each.fragments ? each.lastProgress : now;
            each.fragments = fragments;
        }
        var stalled = transfers.values().stream()
                .filter(each -> !each.written && now - each.lastProgress > STALL_TIMEOUT_NANOS)
                .toList();
        stalled.forEach(each -> traffic.onStalled(each.source));
        stalled.forEach(this::end);
        queued.addAll(stalled);
        fetchQueued();
    }

    /** Abandons all transfers, and returns their share of the window. */
    void close() {
        queued.clear();
        List.copyOf(transfers.values()).forEach(this::end);
    }

    /** Returns whether the local store holds exactly the current copies. */
    boolean isDone() {
        return queued.isEmpty() && transfers.isEmpty() && dropping == 0;
    }
}
