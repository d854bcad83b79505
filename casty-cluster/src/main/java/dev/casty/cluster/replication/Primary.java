package dev.casty.cluster.replication;

import dev.casty.cluster.replication.Message.Ack;
import dev.casty.cluster.replication.Message.Answer;
import dev.casty.cluster.replication.Message.Fetched;
import dev.casty.cluster.replication.Message.Heads;
import dev.casty.cluster.replication.Message.Lost;
import dev.casty.cluster.replication.Message.Refused;
import dev.casty.journal.Entry;
import dev.casty.journal.Receipt;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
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
public final class Primary implements EpochOwner {
    private final Shard shard;
    private final long epoch;
    private final Terms terms;
    private final Store store;
    private final Effects effects;
    private final ReplicaStreams streams;
    /** The local store's heads at the start of the epoch; null until its promise is durable. */
    private @Nullable Map<String, Head> own;

    /** Readable from any thread. */
    private volatile Phase phase = Phase.READING;

    private final CopyFetcher fetcher;
    private Baseline baseline = Baseline.NONE;
    private long position;
    /** Whether this epoch continues one that was serving on the same node, so the local store is already up to date. */
    private volatile boolean heir;

    private volatile Object ownership = new Object();
    /** Writes that arrived before the epoch opened. */
    private final List<Runnable> early = new ArrayList<>();

    private final PendingChanges pending = new PendingChanges();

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
     * @param former the stores of the last epoch that was opened; empty if there was none
     * @param baseline the previous stores that were up to date when their epoch was opened
     */
    public record Terms(long self, List<Long> replicas, List<Long> former, Baseline baseline) {
        public Terms {
            replicas = List.copyOf(replicas);
            former = List.copyOf(former);
        }
    }

    /** The primary's network, clock and lifecycle callbacks. */
    public interface Effects {
        /** Sends a message to a store's node. If it is lost, so are all later ones until {@link #reachable}. */
        void send(long store, Message message);

        /** Called when a quorum of the new replicas is up to date, so that the previous ones are no longer needed. */
        void synced(Primary primary);

        /** Called when the primary has closed, after it has failed its unacknowledged writes. */
        void closed(Primary primary, String why);

        /** Called when a tombstone is purged. Every replica has the deletion, so no older state can reappear. */
        default void forgotten(String key) {}

        long nanoTime();

        /** Returns the name of a store's node, for error messages. */
        default String nameOf(long store) {
            return Long.toHexString(store);
        }
    }

    public Primary(Shard shard, long epoch, Terms terms, Store store, Effects effects) {
        this.shard = shard;
        this.epoch = epoch;
        this.terms = terms;
        this.store = store;
        this.effects = effects;
        streams = new ReplicaStreams(terms, each -> new ReplicaStream(this, each));
        fetcher = new CopyFetcher(shard, epoch, store, effects, this::fetched, this::close);
    }

    @Override
    public Shard ofShard() {
        return shard;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public Terms terms() {
        return terms;
    }

    @Override
    public boolean isOpen() {
        return phase == Phase.OPEN;
    }

    /** The token survives a change of replicas. */
    @Override
    public @Nullable Object ownership() {
        return phase == Phase.OPEN || heir && phase != Phase.CLOSED ? ownership : null;
    }

    @Override
    public boolean isClosed() {
        return phase == Phase.CLOSED;
    }

    @Override
    public boolean isBusy() {
        return phase != Phase.OPEN || !pending.isEmpty() || !streams.areSynced();
    }

    @Override
    public boolean isSynced(long replica) {
        return streams.isSynced(replica);
    }

    @Override
    public Map<Long, Long> behind() {
        return streams.behind(position);
    }

    /** Returns this epoch's baseline, which is fixed when {@link Effects#synced} is called. */
    public Baseline baseline() {
        return baseline;
    }

    // ---- opening

    @Override
    public void begin() {
        if (terms.replicas().size() < shard.quorum()) {
            close("it needs " + shard.quorum() + " nodes for its copies, but has only "
                    + terms.replicas().size());
            return;
        }
        long now = effects.nanoTime();
        store.promise(shard, epoch, safe -> {
            if (phase == Phase.CLOSED) {
                return;
            }
            if (!safe || store.epoch(shard) != epoch) {
                close("the local replica has seen the newer epoch " + store.epoch(shard));
                return;
            }
            own = store.heads(shard);
            compare();
        });
        streams.others().forEach(each -> streams.to(each).ask(now));
    }

    /**
     * Takes over from this node's primary of the previous epoch, including its unacknowledged writes. They are in the
     * local store, so the initial sync replicates them. Call before {@link #begin}.
     */
    public void forward(Primary before) {
        heir = before.ownership() != null;
        ownership = before.ownership;
        pending.takeOver(before.pending, effects.nanoTime());
        early.addAll(before.early);
        before.early.clear();
        before.phase = Phase.CLOSED;
    }

    @Override
    public void received(long from, Answer answer) {
        if (phase == Phase.CLOSED || answer.epoch() != epoch) {
            return;
        }
        if (answer instanceof Refused refused) {
            close("a replica has seen the newer epoch " + refused.newer());
            return;
        }
        var stream = streams.ifAny(from);
        if (stream == null) {
            return;
        }
        long now = effects.nanoTime();
        switch (answer) {
            case Heads heads -> {
                if (stream.hear(heads)) {
                    heard(stream);
                }
            }
            case Fetched piece -> {
                if (phase == Phase.FETCHING) {
                    fetcher.received(from, piece);
                }
            }
            case Ack ack -> {
                if (stream.isRound(ack.round())) {
                    stream.acknowledge(ack.index(), now);
                    progress();
                }
            }
            case Lost lost -> {
                if (stream.isRound(lost.round())) {
                    stream.ask(now);
                }
            }
            case Refused any -> {}
        }
    }

    private void heard(ReplicaStream stream) {
        if (phase == Phase.READING) {
            compare();
        } else if (phase != Phase.FETCHING && terms.replicas().contains(stream.replica())) {
            stream.sync(store.heads(shard));
            progress();
        }
    }

    /** Starts fetching once a read quorum of the previous replicas has reported its heads. */
    private void compare() {
        var mine = own;
        if (phase != Phase.READING || mine == null) {
            return;
        }
        long known = terms.former().stream()
                .filter(each -> each == terms.self() || streams.to(each).hasHeard())
                .count();
        if (known < shard.readQuorum(terms.former().size())) {
            return;
        }
        phase = Phase.FETCHING;
        var reported = new LinkedHashMap<Long, Map<String, Head>>();
        for (long each : terms.former()) {
            if (each == terms.self()) {
                reported.put(each, mine);
            } else if (streams.to(each).hasHeard()) {
                reported.put(each, streams.to(each).heads());
            }
        }
        fetcher.begin(mine, reported, terms.baseline());
        fetched();
    }

    /** Starts syncing the backups once the local store is up to date. */
    private void fetched() {
        if (phase != Phase.FETCHING || !fetcher.isDone()) {
            return;
        }
        phase = Phase.SYNCING;
        for (long each : terms.replicas()) {
            if (each != terms.self()) {
                streams.to(each).sync(store.heads(shard));
            }
        }
        progress();
    }

    /** From now on, only the replicas of this epoch are authoritative. */
    @Override
    public void open() {
        if (phase == Phase.SYNCED) {
            phase = Phase.OPEN;
            streams.forgetFormer();
            store.deleted(shard).forEach(each -> tombstones.add(0, each, stored(each)));
            progress();
            runDeferred();
        }
    }

    @Override
    public void reachable(long replica) {
        if (phase != Phase.CLOSED && streams.others().contains(replica)) {
            streams.to(replica).ask(effects.nanoTime());
        }
    }

    @Override
    public void tick(long patienceNanos) {
        long now = effects.nanoTime();
        if (phase == Phase.CLOSED) {
            return;
        }
        for (long each : phase == Phase.OPEN ? terms.replicas() : streams.others()) {
            if (each != terms.self()
                    && !(phase == Phase.FETCHING && streams.to(each).hasHeard())) {
                streams.to(each).retry(now);
            }
        }
        fetcher.retry(now);
        if (pending.hasOlderThan(now - patienceNanos)) {
            close("too few replicas responded within " + patienceNanos / 1_000_000 + " ms; no response from "
                    + missing());
        }
    }

    @Override
    public String obstacle() {
        if (phase == Phase.READING && own != null) {
            return "too few of the nodes that had its copies are responding. Start "
                    + streams.silentFormer(effects::nameOf)
                    + ". If their journals are lost, use \"casty-journal rescue\" to recover from the remaining copies";
        }
        return "too few replicas are responding. Start " + missing() + ", or wait for other nodes to replace them";
    }

    private String missing() {
        return streams.missing(position, effects::nameOf);
    }

    // ---- reads and writes

    /** Returns the head that the next entry of a key must follow. */
    public Head head(String key) {
        var known = stored(key);
        return known.equals(Head.NONE) ? tombstones.head() : known;
    }

    /** Returns the head of a key in the local store. */
    Head stored(String key) {
        return store.head(shard, key);
    }

    @Override
    public boolean isUnknown(String key) {
        return phase == Phase.OPEN && stored(key).equals(Head.NONE);
    }

    @Override
    public void read(String key, Consumer<Copy> reader) {
        readStored(
                key,
                copy -> reader.accept(
                        copy.head().equals(Head.NONE) ? new Copy(tombstones.head(), copy.entries()) : copy));
    }

    void readStored(String key, Consumer<Copy> reader) {
        store.read(key, reader);
    }

    /** Includes keys that have only a tombstone. */
    @Override
    public void findKeys(Consumer<Collection<String>> found) {
        found.accept(store.heads(shard).keySet());
    }

    /** Notifies the receipt on the loop, once as many replicas have the write as the consistency level requires. */
    @Override
    public void append(String key, long sequence, Entry entry, Receipt receipt) {
        if (heir && phase != Phase.OPEN && phase != Phase.CLOSED) {
            early.add(() -> append(key, sequence, entry, receipt));
            return;
        }
        if (phase != Phase.OPEN) {
            receipt.failed(new ReplicationException(key + " is no longer owned by this node"));
            return;
        }
        if (store.epoch(shard) != epoch) {
            // The local store has promised a newer epoch, whose primary would not see this write.
            close("the local replica has seen the newer epoch " + store.epoch(shard));
            receipt.failed(new ReplicationException(key + " is no longer owned by this node"));
            return;
        }
        if (shard.needed() > terms.replicas().size()) {
            receipt.failed(new ReplicationException(key + " can't be written: it needs " + shard.needed()
                    + " replicas, but has only " + terms.replicas().size() + " nodes for them"));
            return;
        }
        // A key without a state may start at any sequence number, because it continues above purged tombstones.
        boolean begins = stored(key).equals(Head.NONE);
        if (begins ? sequence < 1 : sequence != stored(key).sequence() + 1) {
            receipt.failed(new ReplicationException("entry " + sequence + " of " + key
                    + " does not follow the last entry, " + head(key).sequence()));
            return;
        }
        var head = new Head(epoch, sequence);
        long at = ++position;
        pending.add(at, key, effects.nanoTime(), receipt);
        streams.all().forEach(each -> each.append(key, head, entry, at));
        if (entry.kind() == Entry.Kind.DELETION) {
            tombstones.add(at, key, head);
        }
        store.append(shard, key, head, entry, safe -> {
            if (safe) {
                streams.written(at);
                progress();
            } else {
                close("a write to the local journal failed");
            }
        });
    }

    /** Advances the phase, completes writes and purges tombstones, according to the acknowledgments so far. */
    private void progress() {
        if (phase == Phase.SYNCING && streams.safeAt(shard.quorum()) >= 0) {
            phase = Phase.SYNCED;
            baseline = new Baseline(epoch, streams.upToDate());
            effects.synced(this);
        }
        if (phase == Phase.OPEN) {
            pending.acknowledge(streams.safeAt(shard.needed()));
            if (!tombstones.isEmpty()) {
                tombstones.settle(streams.safeAt(terms.replicas().size()), this::forget);
            }
        }
    }

    /** Purges a tombstone that all replicas have. A store that lacks it is no replica, so its copy is ignored. */
    private void forget(String key, Head deletion) {
        if (store.epoch(shard) == epoch && stored(key).equals(deletion)) {
            store.drop(shard, key, safe -> {});
            streams.all().forEach(each -> each.drop(key));
            effects.forgotten(key);
        }
    }

    /** Fails the unacknowledged writes, each of which may or may not have been stored. */
    @Override
    public void close(String why) {
        if (phase == Phase.CLOSED) {
            return;
        }
        phase = Phase.CLOSED;
        pending.refuse(shard, why);
        runDeferred();
        effects.closed(this, why);
    }

    private void runDeferred() {
        var came = List.copyOf(early);
        early.clear();
        came.forEach(Runnable::run);
    }

    void send(long replica, Message message) {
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
}
