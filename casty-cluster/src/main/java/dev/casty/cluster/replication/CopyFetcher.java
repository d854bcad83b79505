package dev.casty.cluster.replication;

import dev.casty.cluster.replication.Message.Fetch;
import dev.casty.cluster.replication.Message.Fetched;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/**
 * Brings a new primary up to date by fetching the newest state of each key from the previous epoch's replicas. States
 * arrive in chunks; if a transfer stalls, the next replica that has the state is tried. Runs on the loop.
 */
final class CopyFetcher {
    /** The time without a chunk after which a transfer is restarted. */
    private static final long FETCH_NANOS = 2_000_000_000;

    private final Shard shard;
    private final long epoch;
    private final Store store;
    private final Primary.Effects effects;
    private final Runnable fetched;
    private final Consumer<String> failed;
    private final Map<String, Fetching> fetching = new HashMap<>();
    /** The number of stale local copies whose removal is not durable yet. */
    private int dropping;

    /**
     * Creates the fetcher for one epoch.
     *
     * @param fetched called whenever a state has been stored or dropped
     * @param failed receives the reason if the fetcher can't continue
     */
    CopyFetcher(
            Shard shard, long epoch, Store store, Primary.Effects effects, Runnable fetched, Consumer<String> failed) {
        this.shard = shard;
        this.epoch = epoch;
        this.store = store;
        this.effects = effects;
        this.fetched = fetched;
        this.failed = failed;
    }

    /** A transfer in progress. */
    private static final class Fetching {
        private final Head wanted;
        private final List<Long> holders;
        private int next;
        /** The replica that was asked last. Late chunks from an earlier one must not be mixed with its chunks. */
        private long holder;

        private long since;
        private boolean begun;
        private boolean written;

        Fetching(Head wanted, List<Long> holders) {
            this.wanted = wanted;
            this.holders = holders;
        }
    }

    /**
     * Fetches the current copies that the local store lacks, and drops its stale ones.
     *
     * @param mine the copies in the local store
     * @param reported the copies in a read quorum of the former stores, which may include the local one
     */
    void begin(Map<String, Head> mine, Map<Long, Map<String, Head>> reported, Baseline baseline) {
        var current = current(reported, baseline);
        current.forEach((key, head) -> {
            if (!head.equals(mine.get(key))) {
                fetching.put(key, new Fetching(head, holders(reported, key, head)));
            }
        });
        var stale = mine.keySet().stream()
                .filter(each -> !current.containsKey(each))
                .toList();
        dropping = stale.size();
        stale.forEach(this::drop);
        fetching.forEach(this::fetch);
    }

    private static Map<String, Head> current(Map<Long, Map<String, Head>> reported, Baseline baseline) {
        var current = new TreeMap<String, Head>();
        reported.forEach((holder, heads) -> heads.forEach((key, head) -> {
            if (baseline.accepts(holder, head)) {
                current.merge(key, head, BinaryOperator.maxBy(Comparator.naturalOrder()));
            }
        }));
        return current;
    }

    private static List<Long> holders(Map<Long, Map<String, Head>> reported, String key, Head head) {
        return reported.entrySet().stream()
                .filter(each -> head.equals(each.getValue().get(key)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The epoch must not open before the drop is durable: if it failed, the stale copy would become current. */
    private void drop(String key) {
        store.drop(shard, key, safe -> {
            if (safe) {
                dropping--;
                fetched.run();
            } else {
                failed.accept("a write to the local journal failed");
            }
        });
    }

    private void fetch(String key, Fetching fetch) {
        fetch.begun = false;
        fetch.since = effects.nanoTime();
        fetch.holder = fetch.holders.get(fetch.next++ % fetch.holders.size());
        effects.send(fetch.holder, new Fetch(shard, epoch, key));
    }

    void received(long from, Fetched piece) {
        var fetch = fetching.get(piece.key());
        if (fetch == null
                || fetch.holder != from
                || fetch.written
                || !piece.head().equals(fetch.wanted)) {
            return;
        }
        if (!piece.first() && !fetch.begun) {
            return; // The first chunk was lost.
        }
        fetch.begun = true;
        fetch.since = effects.nanoTime();
        fetch.written = piece.last();
        store.install(shard, piece.key(), piece.head(), piece.first(), piece.last(), piece.entries(), safe -> {
            if (!safe) {
                failed.accept("a write to the local journal failed");
            } else if (piece.last()) {
                fetching.remove(piece.key());
                fetched.run();
            }
        });
    }

    /** Restarts stalled transfers. */
    void retry(long now) {
        List.copyOf(fetching.keySet()).forEach(key -> {
            var fetch = fetching.get(key);
            if (fetch != null && !fetch.written && now - fetch.since > FETCH_NANOS) {
                fetch(key, fetch);
            }
        });
    }

    /** Returns whether the local store holds exactly the current copies. */
    boolean isDone() {
        return fetching.isEmpty() && dropping == 0;
    }
}
