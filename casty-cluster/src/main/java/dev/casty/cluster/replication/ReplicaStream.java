package dev.casty.cluster.replication;

import dev.casty.cluster.replication.Message.Append;
import dev.casty.cluster.replication.Message.Change;
import dev.casty.cluster.replication.Message.Drop;
import dev.casty.cluster.replication.Message.Heads;
import dev.casty.cluster.replication.Message.Install;
import dev.casty.cluster.replication.Message.Read;
import dev.casty.journal.Entry;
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
 */
final class ReplicaStream {
    /** The maximum number of unacknowledged bytes of state transfers. */
    private static final int WINDOW = 1024 * 1024;

    private static final long FIRST_RETRY_NANOS = 300_000_000;
    private static final long LONGEST_RETRY_NANOS = 5_000_000_000L;
    /** The bytes charged for a state in addition to its payload. */
    private static final int COPY_BYTES = 100;

    private final Primary owner;
    private final long replica;
    private int round;
    private long lastAsked;
    /** The response timeout. It doubles with each retry, so that a slow backup isn't slowed down further. */
    private long retryNanos = FIRST_RETRY_NANOS;
    /** The backup's heads, which are complete once {@link #heard} is set. */
    private final Map<String, Head> heads = new TreeMap<>();

    private boolean heard;
    /** The keys whose state still has to be sent; null until the sync starts. */
    private @Nullable TreeSet<String> differing;
    /** The key whose state is being read from the local store. */
    private @Nullable String reading;
    /** The entries that were appended to that key during the read. */
    private final List<Appended> behind = new ArrayList<>();

    private boolean synced;
    private long index;
    private long acknowledgedIndex;
    /** All writes up to this position are durable on the backup; -1 until the initial sync is. */
    private long acknowledged = -1;

    private final Deque<Checkpoint> checkpoints = new ArrayDeque<>(1);
    private final Deque<Sent> copies = new ArrayDeque<>(1);
    private int copyBytes;

    /** Once the index is acknowledged, all writes up to the position are durable on the backup. */
    private record Checkpoint(long index, long position) {}

    /** An unacknowledged state transfer. */
    private record Sent(long index, int bytes) {}

    private record Appended(Head head, Entry entry) {}

    ReplicaStream(Primary owner, long replica) {
        this.owner = owner;
        this.replica = replica;
    }

    long replica() {
        return replica;
    }

    /** Starts a new round. */
    void ask(long now) {
        round++;
        lastAsked = now;
        heads.clear();
        heard = false;
        differing = null;
        reading = null;
        behind.clear();
        synced = false;
        index = 0;
        acknowledgedIndex = 0;
        checkpoints.clear();
        copies.clear();
        copyBytes = 0;
        owner.send(replica, new Read(owner.ofShard(), owner.epoch(), round));
    }

    /** Starts a new round if the current one has timed out. */
    void retry(long now) {
        if (!synced && reading == null && copies.isEmpty() && now - lastAsked > retryNanos) {
            retryNanos = Math.min(LONGEST_RETRY_NANOS, 2 * retryNanos);
            ask(now);
        }
    }

    boolean isRound(int number) {
        return round == number;
    }

    /** Records a page of the backup's heads, and returns whether all pages have arrived. */
    boolean hear(Heads message) {
        if (message.round() == round && !heard) {
            message.marks().forEach(each -> heads.put(each.key(), each.head()));
            heard = message.last();
            retryNanos = FIRST_RETRY_NANOS;
        }
        return heard;
    }

    boolean hasHeard() {
        return heard;
    }

    Map<String, Head> heads() {
        return heads;
    }

    /** Starts sending the states that differ from the given heads, provided that the backup's heads are known. */
    void sync(Map<String, Head> own) {
        if (!heard || differing != null) {
            return;
        }
        var todo = new TreeSet<>(own.keySet());
        todo.addAll(heads.keySet());
        todo.removeIf(key -> own.getOrDefault(key, Head.NONE).equals(heads.getOrDefault(key, Head.NONE)));
        differing = todo;
        heads.clear();
        pump();
    }

    private void pump() {
        var todo = differing;
        if (todo == null || synced) {
            return;
        }
        while (reading == null && copyBytes < WINDOW && !todo.isEmpty()) {
            begin(todo.removeFirst());
        }
        if (reading == null && todo.isEmpty()) {
            synced = true;
            checkpoints.add(new Checkpoint(index, owner.position()));
            settle();
        }
    }

    private void begin(String key) {
        if (owner.stored(key).equals(Head.NONE)) {
            send(new Drop(owner.ofShard(), owner.epoch(), round, ++index, key));
            return;
        }
        reading = key;
        int during = round;
        owner.readStored(key, copy -> {
            if (round == during && key.equals(reading)) {
                reading = null;
                if (copy.head().equals(Head.NONE) || owner.stored(key).equals(Head.NONE)) {
                    differAgain(key);
                } else {
                    install(key, copy);
                }
                pump();
            }
        });
    }

    /** Requeues a key that was dropped while it was being read, because it may have been recreated since. */
    private void differAgain(String key) {
        behind.clear();
        if (differing != null) {
            differing.add(key);
        }
    }

    private void install(String key, Copy copy) {
        var pieces = copy.pieces();
        int bytes = COPY_BYTES;
        for (int at = 0; at < pieces.size(); at++) {
            var piece = pieces.get(at);
            bytes += piece.stream().mapToInt(each -> each.payload().length).sum();
            boolean last = at == pieces.size() - 1;
            send(new Install(owner.ofShard(), owner.epoch(), round, ++index, key, at == 0, last, copy.head(), piece));
        }
        copies.add(new Sent(index, bytes));
        copyBytes += bytes;
        for (var each : behind) {
            if (each.head().compareTo(copy.head()) > 0) {
                send(new Append(owner.ofShard(), owner.epoch(), round, ++index, key, each.head(), each.entry()));
            }
        }
        behind.clear();
    }

    private void send(Change change) {
        owner.send(replica, change);
    }

    /** Forwards a write to the backup. */
    void append(String key, Head head, Entry entry, long position) {
        var todo = differing;
        if (todo == null || todo.contains(key)) {
            return; // The state transfer will include this write.
        }
        if (key.equals(reading)) {
            behind.add(new Appended(head, entry));
            return;
        }
        boolean begins = owner.stored(key).equals(Head.NONE);
        send(
                begins
                        ? new Install(
                                owner.ofShard(), owner.epoch(), round, ++index, key, true, true, head, List.of(entry))
                        : new Append(owner.ofShard(), owner.epoch(), round, ++index, key, head, entry));
        if (synced) {
            checkpoints.add(new Checkpoint(index, position));
        }
    }

    /** Tells the backup to purge a tombstone. */
    void drop(String key) {
        var todo = differing;
        if (todo != null && !todo.contains(key) && !key.equals(reading)) {
            send(new Drop(owner.ofShard(), owner.epoch(), round, ++index, key));
        }
    }

    /** Records that the backup has durably stored all writes of the round up to the given index. */
    void acknowledge(long upTo, long now) {
        lastAsked = now;
        acknowledgedIndex = Math.max(acknowledgedIndex, upTo);
        for (var first = copies.peek(); first != null && first.index() <= acknowledgedIndex; first = copies.peek()) {
            copyBytes -= first.bytes();
            copies.remove();
        }
        pump();
        settle();
    }

    private void settle() {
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
        return "stream to " + replica + ", round " + round + (heard ? ", heads received" : "")
                + (synced ? ", synced" : "") + ", acknowledged " + acknowledged;
    }
}
