package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.LoopReceipt;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Stores this node's replicas in its journal, along with the highest epoch that it has promised for each shard. Only
 * the head of each state is kept in memory. Runs on the loop.
 */
public final class ReplicaStore {
    private static final String STATE_PREFIX = OfflineReplica.PREFIX;
    private static final String EPOCH_PREFIX = "epoch:/";

    private final OpenJournal journal;
    private final Loop loop;
    private final ToLongFunction<Entry> wakeTimes;
    private final ObjLongConsumer<String> wakeAt;
    private final Map<Shard, ShardState> shards = new HashMap<>();
    private final Set<Long> formerIds = new HashSet<>();
    private long bytesBeingRead;

    private static final class ShardState {
        private long epoch;
        private long epochRecords;
        private final NavigableMap<String, KeyState> keys = new TreeMap<>();
        /** The number of keys that are being reread after a failed write. */
        private int rereading;

        private final List<Runnable> afterRereads = new ArrayList<>();
    }

    private static final class KeyState {
        private ReplicaHead head = ReplicaHead.NONE;
        private long records;
        /** The size of the records since the last snapshot, which is what a read of the state loads. */
        private long bytes;

        private boolean rereading;
        /** Whether the state is a tombstone. */
        private boolean deleted;

        void set(Stored stored) {
            var state = ReplicaRecord.replay(stored);
            records = stored.sequence();
            bytes = stored.entries().stream()
                    .mapToLong(each -> each.payload().length)
                    .sum();
            head = state.head();
            deleted = state.entries().isEmpty();
        }
    }

    /**
     * Recovers the store from the journal. Blocks.
     *
     * @param loop the loop on which all other methods run
     * @param wakeTimes extracts the wake-up time from an actor's last entry
     * @param wakeAt notified of an actor's wake-up time before each of its records is written
     */
    public ReplicaStore(
            OpenJournal journal, Loop loop, ToLongFunction<Entry> wakeTimes, ObjLongConsumer<String> wakeAt) {
        this.journal = journal;
        this.loop = loop;
        this.wakeTimes = wakeTimes;
        this.wakeAt = wakeAt;
        for (var key : journal.keys()) {
            if (key.startsWith(STATE_PREFIX)) {
                recoverState(key.substring(STATE_PREFIX.length()));
            } else if (key.startsWith(EPOCH_PREFIX)) {
                recoverEpoch(key);
            } else if (key.startsWith(OfflineReplica.FORMER_ID_PREFIX)) {
                formerIds.add(Long.valueOf(key.substring(OfflineReplica.FORMER_ID_PREFIX.length())));
            }
        }
    }

    private void recoverState(String key) {
        var stored = journal.read(STATE_PREFIX + key);
        var keyState = new KeyState();
        keyState.set(stored);
        if (keyState.head.equals(ReplicaHead.NONE)) {
            // A stored record may be empty, and then counts as deleted.
            journal.append(
                    STATE_PREFIX + key, stored.sequence() + 1, Entry.Kind.DELETION, new byte[0], onLoop(durable -> {}));
            return;
        }
        shardState(ShardedName.parse(key).shard()).keys.put(key, keyState);
    }

    private void recoverEpoch(String key) {
        var stored = journal.read(key);
        var shardState = shardState(Shard.parse(key.substring(EPOCH_PREFIX.length())));
        shardState.epochRecords = stored.sequence();
        shardState.epoch =
                Unpooled.wrappedBuffer(stored.entries().getLast().payload()).readLong();
    }

    private ShardState shardState(Shard shard) {
        return shards.computeIfAbsent(shard, _ -> new ShardState());
    }

    /** Returns the keys of a shard, without creating its state. */
    private NavigableMap<String, KeyState> keyStates(Shard shard) {
        var known = shards.get(shard);
        return known == null ? Collections.emptyNavigableMap() : known.keys;
    }

    /** Returns the shards for which this store has a state or a promise. */
    public Set<Shard> shards() {
        return Set.copyOf(shards.keySet());
    }

    /** Returns whether this store had one of these IDs before its journal was found to be stale. */
    public boolean wasOneOf(List<Long> stores) {
        return stores.stream().anyMatch(formerIds::contains);
    }

    /** Returns the number of keys in a shard, including tombstones. */
    public int size(Shard shard) {
        return keyStates(shard).size();
    }

    /** Returns the keys in a shard, including tombstones. */
    public Stream<String> keys(Shard shard) {
        return keyStates(shard).keySet().stream();
    }

    /** Like {@link #keys}, in ascending order and starting at {@code first}. */
    public Stream<String> keysFrom(Shard shard, String first) {
        return keyStates(shard).tailMap(first, true).keySet().stream();
    }

    /** Returns the keys that have only a tombstone. */
    List<String> deleted(Shard shard) {
        return keyStates(shard).entrySet().stream()
                .filter(each -> each.getValue().deleted)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the promised epoch. Requests from lower epochs must be rejected. */
    public long epoch(Shard shard) {
        var known = shards.get(shard);
        return known == null ? 0 : known.epoch;
    }

    /**
     * Promises to reject lower epochs, effective immediately. The callback runs once the promise and all earlier writes
     * are durable, and any rereads after failed writes have finished.
     */
    void promise(Shard shard, long epoch, WriteCallback written) {
        var shardState = shardState(shard);
        shardState.epoch = Math.max(shardState.epoch, epoch);
        var payload = ByteBufUtil.getBytes(Unpooled.buffer(Long.BYTES).writeLong(shardState.epoch));
        journal.append(
                EPOCH_PREFIX + shard, ++shardState.epochRecords, Entry.Kind.SNAPSHOT, payload, onLoop(durable -> {
                    if (!durable) {
                        reread(shard, shardState);
                    }
                    afterRereads(shardState, () -> written.done(durable));
                }));
    }

    private void reread(Shard shard, ShardState shardState) {
        shardState.rereading++;
        var _ = journal.readAsync(EPOCH_PREFIX + shard)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    if (stored != null) {
                        shardState.epochRecords = stored.sequence();
                    }
                    onRereadDone(shardState);
                }));
    }

    private static void afterRereads(ShardState shardState, Runnable task) {
        if (shardState.rereading == 0) {
            task.run();
        } else {
            shardState.afterRereads.add(task);
        }
    }

    private static void onRereadDone(ShardState shardState) {
        if (--shardState.rereading == 0) {
            var tasks = List.copyOf(shardState.afterRereads);
            shardState.afterRereads.clear();
            tasks.forEach(Runnable::run);
        }
    }

    /** Returns the head of each key in a shard. */
    Map<String, ReplicaHead> heads(Shard shard) {
        var heads = new TreeMap<String, ReplicaHead>();
        keyStates(shard).forEach((key, keyState) -> {
            if (!keyState.head.equals(ReplicaHead.NONE)) {
                heads.put(key, keyState.head);
            }
        });
        return heads;
    }

    ReplicaHead head(Shard shard, String key) {
        var keyState = keyStates(shard).get(key);
        return keyState == null ? ReplicaHead.NONE : keyState.head;
    }

    /** Returns the approximate size of a key's state. */
    public long bytes(Shard shard, String key) {
        var keyState = keyStates(shard).get(key);
        return keyState == null ? 0 : keyState.bytes;
    }

    /** Returns the total size of the states whose {@link #read} is in progress. */
    public long bytesBeingRead() {
        return bytesBeingRead;
    }

    /** Reads a key's state and reports it on the loop. Reports nothing if the journal can't be read. */
    void read(String key, Consumer<ReplicaState> reader) {
        read(key, reader, () -> {});
    }

    void read(String key, Consumer<ReplicaState> reader, Runnable onFailure) {
        long bytes = bytes(ShardedName.parse(key).shard(), key);
        bytesBeingRead += bytes;
        var _ = journal.readAsync(STATE_PREFIX + key)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    bytesBeingRead -= bytes;
                    if (stored == null) {
                        onFailure.run();
                    } else {
                        reader.accept(ReplicaRecord.replay(stored));
                    }
                }));
    }

    /**
     * Reads a key's state without owning its shard. The result has no entries if there is no state, and fails if the
     * journal can't be read.
     */
    public CompletableFuture<ReplicaState> find(ShardedName name) {
        var shard = name.shard();
        return size(shard) == 0 || head(shard, name.key()).equals(ReplicaHead.NONE)
                ? CompletableFuture.completedFuture(ReplicaState.EMPTY)
                : journal.readAsync(STATE_PREFIX + name.key()).thenApply(ReplicaRecord::replay);
    }

    void append(Shard shard, String key, ReplicaHead head, Entry entry, WriteCallback written) {
        write(shard, key, ReplicaRecord.next(head, entry), written);
    }

    /** Stores a chunk of a replacement state. The old state stays valid until the last chunk is stored. */
    void install(Shard shard, String key, StateChunk chunk, WriteCallback written) {
        write(shard, key, ReplicaRecord.chunk(chunk.head(), chunk.first(), chunk.last(), chunk.entries()), written);
    }

    /** Removes a key from memory and from the journal, without leaving a tombstone. */
    void drop(Shard shard, String key, WriteCallback written) {
        write(shard, key, ReplicaRecord.chunk(ReplicaHead.NONE, true, true, List.of()), written);
        shardState(shard)
                .keys
                .computeIfPresent(key, (_, keyState) -> keyState.head.equals(ReplicaHead.NONE) ? null : keyState);
    }

    /** Removes the keys of a shard that other stores replicate now. The promised epoch stays. */
    public void dropAll(Shard shard) {
        keys(shard).toList().forEach(key -> drop(shard, key, durable -> {}));
    }

    private void write(Shard shard, String key, ReplicaRecord record, WriteCallback written) {
        var shardState = shardState(shard);
        var keyState = shardState.keys.computeIfAbsent(key, _ -> new KeyState());
        if (keyState.rereading) {
            written.done(false);
            return;
        }
        if (record.advancesHead()) {
            keyState.head = record.head();
            keyState.deleted = record.deletes();
        }
        var payload = bytesOf(key, record);
        keyState.bytes = payload.length + (record.kind() == Entry.Kind.CHANGE ? keyState.bytes : 0);
        journal.append(STATE_PREFIX + key, ++keyState.records, record.kind(), payload, onLoop(durable -> {
            if (!durable) {
                reread(shardState, key, shardState.keys.computeIfAbsent(key, _ -> keyState));
            }
            written.done(durable);
        }));
    }

    /** Prefixes the record with the actor's wake-up time, which the journal can't see in the nested entries. */
    private byte[] bytesOf(String key, ReplicaRecord record) {
        long wakeMillis = record.advancesHead() && !record.entries().isEmpty()
                ? wakeTimes.applyAsLong(record.entries().getLast())
                : WakeTime.NEVER;
        wakeAt.accept(key, wakeMillis);
        return wakeMillis == WakeTime.NEVER ? record.toBytes() : WakeTime.put(wakeMillis, record.toBytes());
    }

    /** Rereads a key after a failed write, when only the journal knows its state. */
    private void reread(ShardState shardState, String key, KeyState keyState) {
        if (keyState.rereading) {
            return;
        }
        keyState.rereading = true;
        shardState.rereading++;
        var _ = journal.readAsync(STATE_PREFIX + key)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    // If the journal can't be read, the key keeps rejecting writes.
                    if (stored != null) {
                        keyState.set(stored);
                        keyState.rereading = false;
                    }
                    onRereadDone(shardState);
                }));
    }

    /** Reports the outcome of a journal write on the loop. */
    private Receipt onLoop(WriteCallback written) {
        return new LoopReceipt(loop, () -> written.done(true), cause -> written.done(false));
    }
}
