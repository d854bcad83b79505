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
 * The owner of a shard for one epoch. It is Vertical Paxos (Lamport, Malkhi and Zhou, PODC 2009), with states for commands:
 *
 * <pre>
 *  READING   asks the stores of the former epoch what they have; none of them obeys an older owner afterwards
 *  FETCHING  so many have answered that one has all that was ever acknowledged: gets what it lacks itself
 *  SYNCING   sends each replica of this epoch what that one lacks
 *  SYNCED    a quorum has all: the authority may be told that nobody needs the former stores any more
 *  OPEN      the authority has agreed: changes are taken, and sent to each replica
 *  CLOSED    a newer owner was heard of, or too few replicas answer
 * </pre>
 *
 * <p>A replica that comes later, or has lost something, is brought up to date beside the changes; it counts from then on. Until
 * then it may hold stale copies, which the next owner recognizes by the {@link Baseline}.
 *
 * <p>On the loop.
 */
public final class Primary implements EpochOwner {
    private final Shard shard;
    private final long epoch;
    private final Terms terms;
    private final Store store;
    private final Effects effects;
    private final ReplicaStreams streams;
    /** What this store had at first; null before it is certain. */
    private @Nullable Map<String, Head> own;

    /** Any thread may look. */
    private volatile Phase phase = Phase.READING;

    private final CopyFetcher fetcher;
    private Baseline baseline = Baseline.NONE;
    private long position;
    /** Whether it goes on where another epoch of the same owner has ended, and that one had all there was. */
    private volatile boolean heir;

    private volatile Object ownership = new Object();
    /** Changes that come before it is open. */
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
     * Between which stores a shard is replicated.
     *
     * @param self the owner's own store, one of the replicas
     * @param replicas the stores of this epoch
     * @param former the stores of the last epoch that was opened; none if there was none
     * @param baseline the former stores that were up to date when their epoch was opened
     */
    public record Terms(long self, List<Long> replicas, List<Long> former, Baseline baseline) {
        public Terms {
            replicas = List.copyOf(replicas);
            former = List.copyOf(former);
        }

        /** Creates terms without a baseline. */
        public Terms(long self, List<Long> replicas, List<Long> former) {
            this(self, replicas, former, Baseline.NONE);
        }
    }

    /** What an owner does to the world. */
    public interface Effects {
        /** Sends a message to the node of a store. It may be lost, and then all later ones until {@link #reachable}. */
        void send(long store, Message message);

        /** A quorum of the new replicas has all: the former ones are not needed any more. */
        void synced(Primary primary);

        /** It owns nothing any more. What it has not acknowledged is refused already. */
        void closed(Primary primary, String why);

        /** All replicas have forgotten a deleted actor, or are about to: no older copy of it can come back. */
        default void forgotten(String key) {}

        /** What time it is. */
        long nanoTime();

        /** How people call the node of a store. */
        default String nameOf(long store) {
            return Long.toHexString(store);
        }
    }

    /** An owner that has not begun. */
    public Primary(Shard shard, long epoch, Terms terms, Store store, Effects effects) {
        this.shard = shard;
        this.epoch = epoch;
        this.terms = terms;
        this.store = store;
        this.effects = effects;
        streams = new ReplicaStreams(terms, each -> new ReplicaStream(this, each));
        fetcher = new CopyFetcher(shard, epoch, store, effects, this::fetched, this::close);
    }

    Shard shard() {
        return shard;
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

    /** It stays the same with other replicas. */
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
            close("it needs " + shard.quorum() + " nodes with a copy, and there are "
                    + terms.replicas().size());
            return;
        }
        long now = effects.nanoTime();
        store.promise(shard, epoch, safe -> {
            if (phase == Phase.CLOSED) {
                return;
            }
            if (!safe || store.epoch(shard) != epoch) {
                close("its own store obeys the epoch " + store.epoch(shard));
                return;
            }
            own = store.heads(shard);
            compare();
        });
        streams.others().forEach(each -> streams.to(each).ask(now));
    }

    /** Goes on for the same owner: what that one has not acknowledged is in its own store, and will be in all. Before {@link #begin}. */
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
            close("a replica obeys the epoch " + refused.newer());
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

    /** Finds out what has to be fetched, once enough is known. */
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

    /** Sends the replicas what they lack, once all is here. */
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

    /** The replicas of this epoch are the ones that count. */
    @Override
    public void open() {
        if (phase == Phase.SYNCED) {
            phase = Phase.OPEN;
            streams.forgetFormer();
            store.deleted(shard).forEach(each -> tombstones.add(0, each, stored(each)));
            progress();
            var came = List.copyOf(early);
            early.clear();
            came.forEach(Runnable::run);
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
            close("too few nodes with a copy have answered within " + patienceNanos / 1_000_000 + " ms. Missing are "
                    + missing());
        }
    }

    @Override
    public String obstacle() {
        if (phase == Phase.READING && own != null) {
            return "too few of the nodes that had its copies answer. Missing are "
                    + streams.silentFormer(effects::nameOf)
                    + ": start them. If the journals are lost, \"casty-journal rescue\" goes on with what"
                    + " is left";
        }
        return "too few nodes with a copy answer. Missing are " + missing()
                + ": start them, or wait until others take their place";
    }

    private String missing() {
        return streams.missing(position, effects::nameOf);
    }

    // ---- changes

    /** Which entry is the last one of a key. */
    public Head head(String key) {
        var known = stored(key);
        return known.equals(Head.NONE) ? tombstones.head() : known;
    }

    /** How far the copy of a key goes that is in the own store. */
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

    /** Reads what the own store has. */
    void readStored(String key, Consumer<Copy> reader) {
        store.read(key, reader);
    }

    /** Also those that had a state. */
    @Override
    public void findKeys(Consumer<Collection<String>> found) {
        found.accept(store.heads(shard).keySet());
    }

    /** The receipt is told on the loop, when as many replicas have the change as the shard's consistency asks for. */
    @Override
    public void append(String key, long sequence, Entry entry, Receipt receipt) {
        if (heir && phase != Phase.OPEN && phase != Phase.CLOSED) {
            early.add(() -> append(key, sequence, entry, receipt));
            return;
        }
        if (phase != Phase.OPEN) {
            receipt.failed(new ReplicationException(key + " is not owned here any more"));
            return;
        }
        if (store.epoch(shard) != epoch) {
            // Its own store has promised: what it writes there now, a newer owner would not find.
            close("its own store obeys the epoch " + store.epoch(shard));
            receipt.failed(new ReplicationException(key + " is not owned here any more"));
            return;
        }
        if (shard.needed() > terms.replicas().size()) {
            receipt.failed(new ReplicationException(key + " can't be changed: it needs " + shard.needed()
                    + " replicas, and there are " + terms.replicas().size() + " nodes for them"));
            return;
        }
        // Whoever has deleted an actor, or has found none, has a number from which nobody else counts.
        boolean begins = stored(key).equals(Head.NONE);
        if (begins ? sequence < 1 : sequence != stored(key).sequence() + 1) {
            receipt.failed(new ReplicationException("entry " + sequence + " of " + key + " does not follow the last, "
                    + head(key).sequence()));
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
                close("its own store can't write");
            }
        });
    }

    /** What follows from what replicas have said. */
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

    /** All replicas know that an actor was deleted. Who has not heard of that is none, and has nothing that counts. */
    private void forget(String key, Head deletion) {
        if (store.epoch(shard) == epoch && stored(key).equals(deletion)) {
            store.drop(shard, key, safe -> {});
            streams.all().forEach(each -> each.drop(key));
            effects.forgotten(key);
        }
    }

    /** What was not acknowledged is refused, and may have been written or not. */
    @Override
    public void close(String why) {
        if (phase == Phase.CLOSED) {
            return;
        }
        phase = Phase.CLOSED;
        pending.refuse(shard, why);
        var came = List.copyOf(early);
        early.clear();
        came.forEach(Runnable::run);
        effects.closed(this, why);
    }

    void send(long replica, Message message) {
        effects.send(replica, message);
    }

    /** How many changes it has made. */
    long position() {
        return position;
    }

    @Override
    public String toString() {
        return "shard " + shard + ", epoch " + epoch + ", " + phase + ", " + streams.all();
    }
}
