package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.replicated.quorum.ReplicationMessage.Append;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Drop;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Heads;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Install;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.StartRound;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Write;
import dev.casty.journal.Entry;
import dev.casty.runtime.time.ExponentialBackoff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The primary's replication stream to one backup. It asks for the backup's heads, sends the states that differ, and
 * then forwards each write. If anything is lost, a new round starts from the beginning.
 *
 * <p>If the backup falls too far behind, and the quorum doesn't need it, the stream only records the keys of further
 * writes. It sends their states as the backup catches up, so a slow backup costs no memory and delays no write.
 */
final class ReplicaStream {
    private static final long FIRST_RETRY_MILLIS = 300;
    private static final long MAX_RETRY_MILLIS = 5_000;

    private final QuorumPrimary primary;
    private final ReplicaStore store;
    private final ReplicaTraffic traffic;
    private final long replica;
    private final Runnable resume = this::pump;
    private int round;
    private long lastActivity;
    /** The response timeout. It doubles with each retry, so that a slow backup isn't slowed down further. */
    private final ExponentialBackoff timeout = ExponentialBackoff.ofMillis(FIRST_RETRY_MILLIS, MAX_RETRY_MILLIS);
    /** The backup's heads, which are complete once {@link #headsComplete} is set. */
    private final Map<String, ReplicaHead> heads = new TreeMap<>();

    private boolean headsComplete;
    /** The keys whose state still has to be sent; null until the sync starts. */
    private @Nullable TreeSet<String> differing;
    /** The key whose state is being read from the local store. */
    private @Nullable String reading;
    /** The entries that were appended to that key during the read. */
    private final List<Appended> appendedDuringRead = new ArrayList<>();

    private boolean pumping;
    private boolean synced;

    private long index;
    private long acknowledgedIndex;
    /** All writes up to this position are durable on the backup; -1 until the initial sync is. */
    private long acknowledged = -1;

    private final Deque<Checkpoint> checkpoints = new ArrayDeque<>(1);
    private final Unacknowledged transfers;
    private final Unacknowledged writes;
    /** The part of the transfer window that is reserved for the state that is being read. */
    private long readingBytes;

    /** Once the index is acknowledged, all writes up to the position are durable on the backup. */
    private record Checkpoint(long index, long position) {}

    private record Appended(ReplicaHead head, Entry entry) {}

    ReplicaStream(QuorumPrimary primary, ReplicaStore store, ReplicaTraffic traffic, long replica) {
        this.primary = primary;
        this.store = store;
        this.traffic = traffic;
        transfers = new Unacknowledged(traffic.transfers, replica);
        writes = new Unacknowledged(traffic.writes, replica);
        this.replica = replica;
    }

    long replica() {
        return replica;
    }

    /** Starts a new round. */
    void startRound(long now) {
        endRound();
        lastActivity = now;
        primary.send(replica, new StartRound(primary.shard(), primary.epoch(), round));
    }

    /** Abandons the current round, and returns its share of the windows. */
    void endRound() {
        round++;
        heads.clear();
        headsComplete = false;
        differing = null;
        reading = null;
        appendedDuringRead.clear();
        synced = false;
        index = 0;
        acknowledgedIndex = 0;
        checkpoints.clear();
        writes.releaseUpTo(Long.MAX_VALUE);
        transfers.releaseUpTo(Long.MAX_VALUE);
        endRead();
    }

    private void endRead() {
        long reserved = readingBytes;
        readingBytes = 0;
        traffic.transfers.release(replica, reserved);
    }

    /** Resumes the transfers, or starts a new round if the request for the heads has timed out. */
    void retry(long now) {
        if (differing != null) {
            pump();
        } else if (now - lastActivity > timeout.currentNanos()) {
            timeout.increase();
            startRound(now);
        }
    }

    boolean isRound(int number) {
        return round == number;
    }

    /** Records a page of the backup's heads, and returns whether all pages have arrived. */
    boolean onHeads(Heads message) {
        if (message.round() == round && !headsComplete) {
            message.heads().forEach(each -> heads.put(each.key(), each.head()));
            headsComplete = message.last();
            timeout.reset();
        }
        return headsComplete;
    }

    boolean hasAllHeads() {
        return headsComplete;
    }

    Map<String, ReplicaHead> heads() {
        return heads;
    }

    /** Starts sending the states that differ from the given heads, provided that the backup's heads are known. */
    void sync(Map<String, ReplicaHead> local) {
        if (!headsComplete || differing != null) {
            return;
        }
        var todo = new TreeSet<>(local.keySet());
        todo.addAll(heads.keySet());
        todo.removeIf(
                key -> local.getOrDefault(key, ReplicaHead.NONE).equals(heads.getOrDefault(key, ReplicaHead.NONE)));
        differing = todo;
        heads.clear();
        pump();
    }

    private void pump() {
        var todo = differing;
        if (todo == null || synced) {
            return;
        }
        if (pumping) {
            return; // A read has completed synchronously, and the loop below continues.
        }
        pumping = true;
        while (reading == null && differing == todo && !todo.isEmpty() && traffic.transfers.admits(replica, resume)) {
            transfer(todo.removeFirst());
        }
        pumping = false;
        if (reading == null && differing == todo && todo.isEmpty()) {
            synced = true;
            checkpoints.add(new Checkpoint(index, primary.position()));
            advanceAcknowledged();
        }
    }

    private void transfer(String key) {
        if (primary.storedHead(key).equals(ReplicaHead.NONE)) {
            send(new Drop(primary.shard(), primary.epoch(), round, ++index, key));
            return;
        }
        reading = key;
        readingBytes = store.bytes(primary.shard(), key);
        traffic.transfers.charge(replica, readingBytes);
        int roundAtStart = round;
        store.read(
                key,
                state -> {
                    if (round == roundAtStart) {
                        onRead(key, state);
                    }
                },
                () -> {
                    if (round == roundAtStart) {
                        endRound(); // The next retry starts over.
                    }
                });
    }

    private void onRead(String key, ReplicaState state) {
        reading = null;
        if (state.head().equals(ReplicaHead.NONE) || primary.storedHead(key).equals(ReplicaHead.NONE)) {
            requeue(key);
        } else {
            install(key, state);
        }
        endRead();
        pump();
    }

    /** Requeues a key, for example because it was dropped during the read and may have been recreated since. */
    private void requeue(String key) {
        appendedDuringRead.clear();
        if (differing != null) {
            differing.add(key);
        }
    }

    private void install(String key, ReplicaState state) {
        long bytes = ReplicaTraffic.OVERHEAD_BYTES;
        for (var chunk : state.chunks()) {
            bytes += chunk.payloadBytes();
            send(new Install(primary.shard(), primary.epoch(), round, ++index, key, chunk));
        }
        transfers.add(index, bytes);
        for (var each : appendedDuringRead) {
            if (each.head().compareTo(state.head()) > 0) {
                send(new Append(primary.shard(), primary.epoch(), round, ++index, key, each.head(), each.entry()));
            }
        }
        appendedDuringRead.clear();
    }

    private void send(Write change) {
        primary.send(replica, change);
    }

    /** Forwards a write to the backup. */
    void append(String key, ReplicaHead head, Entry entry, long position) {
        var todo = differing;
        if (todo == null || todo.contains(key)) {
            return; // The state transfer will include this write.
        }
        if (key.equals(reading)) {
            appendedDuringRead.add(new Appended(head, entry));
            return;
        }
        if (traffic.writes.isFull(replica) && primary.hasFasterQuorum(replica)) {
            todo.add(key);
            synced = false; // The next acknowledgment or retry resumes the transfers.
            return;
        }
        boolean isNewKey = primary.storedHead(key).equals(ReplicaHead.NONE);
        send(
                isNewKey
                        ? new Install(
                                primary.shard(),
                                primary.epoch(),
                                round,
                                ++index,
                                key,
                                StateChunk.whole(head, List.of(entry)))
                        : new Append(primary.shard(), primary.epoch(), round, ++index, key, head, entry));
        writes.add(index, ReplicaTraffic.chargeFor(entry));
        if (synced) {
            checkpoints.add(new Checkpoint(index, position));
        }
    }

    /** Tells the backup to purge a tombstone. */
    void drop(String key) {
        var todo = differing;
        if (todo != null && !todo.contains(key) && !key.equals(reading)) {
            send(new Drop(primary.shard(), primary.epoch(), round, ++index, key));
        }
    }

    /** Records that the backup has durably stored all writes of the round up to the given index. */
    void acknowledge(long upTo, long now) {
        lastActivity = now;
        acknowledgedIndex = Math.max(acknowledgedIndex, upTo);
        writes.releaseUpTo(acknowledgedIndex);
        transfers.releaseUpTo(acknowledgedIndex);
        pump();
        advanceAcknowledged();
    }

    private void advanceAcknowledged() {
        for (var first = checkpoints.peek();
                first != null && first.index() <= acknowledgedIndex;
                first = checkpoints.peek()) {
            acknowledged = Math.max(acknowledged, first.position());
            checkpoints.remove();
        }
    }

    /** Returns the position up to which all writes are durable on the backup, or -1 before the initial sync is. */
    long acknowledged() {
        return acknowledged;
    }

    boolean isSynced() {
        return synced;
    }

    @Override
    public String toString() {
        return "stream to " + replica + ", round " + round + (headsComplete ? ", heads received" : "")
                + (synced ? ", synced" : "") + ", acknowledged " + acknowledged;
    }
}
