package dev.casty.cluster.replicas;

import dev.casty.cluster.replication.FencedPrimary;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.SharedStates;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.journal.Draft;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The journal that actors write to when all nodes share one database. The actor's thread passes each change directly to
 * the shard's owner, which writes it with its fencing token. {@link ReplicatedJournal} is the counterpart for nodes
 * with their own journals.
 */
final class SharedStateJournal implements StateJournal {
    private final SharedStates states;
    private final Function<ReplicaName, Replicas> replicas;
    private final Function<String, @Nullable EncodedSpec> specs;
    private final BooleanSupplier closing;
    private final Consumer<String> deleting;
    private final Map<String, Reading> readings = new ConcurrentHashMap<>();
    /**
     * The top-level actors that found no entries and have written none since. Their first entry, which records the
     * spec, was written before they started, so the journal has lost it.
     */
    private final Set<String> withoutSpec = ConcurrentHashMap.newKeySet();

    /** The owner and journal generation under which a state was read. Under any other owner the state is outdated. */
    private record Reading(ReplicaName name, FencedPrimary owner, long generation) {}

    SharedStateJournal(
            SharedStates states,
            Function<ReplicaName, Replicas> replicas,
            Function<String, @Nullable EncodedSpec> specs,
            BooleanSupplier closing,
            Consumer<String> deleting) {
        this.states = states;
        this.replicas = replicas;
        this.specs = specs;
        this.closing = closing;
        this.deleting = deleting;
    }

    private @Nullable Object ownership(String key, ReplicaName name) {
        return replicas.apply(name).ownership(key, name);
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        var name = ReplicaName.parse(key);
        if (!(ownership(key, name) instanceof FencedPrimary owner)) {
            return CompletableFuture.failedFuture(moved(key));
        }
        readings.put(key, new Reading(name, owner, states.generation()));
        return states.find(key)
                .thenApply(stored -> {
                    if (stored.entries().isEmpty() && name.root().equals(key)) {
                        withoutSpec.add(key);
                    } else {
                        withoutSpec.remove(key);
                    }
                    return new Stored(stored.sequence(), ReplicatedEntry.unwrap(stored.entries()));
                })
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(readFailure(key, name, failure)));
    }

    /**
     * A top-level actor that can't read its state is retired, and its next message activates it again. Only its parent
     * can create a child, so a child fails instead, and is restarted until the journal responds.
     */
    private static JournalException readFailure(String key, ReplicaName name, Throwable failure) {
        return !name.root().equals(key) && failure.getCause() instanceof JournalUnavailableException unavailable
                ? unavailable
                : ReplicatedJournal.lost(key, "the journal did not respond: " + failure.getMessage());
    }

    private static JournalException moved(String key) {
        return ReplicatedJournal.lost(key, "this node no longer owns its shard");
    }

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        if (kind == Entry.Kind.DELETION) {
            deleting.accept(key);
        }
        var spec = specs.apply(key);
        var owner = owner(key, spec, receipt);
        if (owner != null && spec != null) {
            // The first change is the whole state, and a snapshot records the spec.
            boolean isFirstChange = withoutSpec.remove(key) && kind == Entry.Kind.CHANGE;
            var entry = ReplicatedEntry.wrap(isFirstChange ? Entry.Kind.SNAPSHOT : kind, payload, spec);
            owner.append(key, sequence, entry, receipt);
        }
    }

    @Override
    public void append(String key, long sequence, Draft change) {
        if (withoutSpec.contains(key)) {
            append(key, sequence, Entry.Kind.CHANGE, change.finish(), change);
            return;
        }
        var spec = specs.apply(key);
        var owner = owner(key, spec, change);
        if (owner != null && spec != null) {
            owner.append(key, sequence, new WrappedChange(change, spec));
        }
    }

    /** Returns the owner that writes an actor's changes, or fails the receipt and returns null. */
    private @Nullable FencedPrimary owner(String key, @Nullable EncodedSpec spec, Receipt receipt) {
        var reading = readings.get(key);
        if (closing.getAsBoolean()) {
            receipt.failed(ReplicatedJournal.lost(key, "its node is closing, and nothing was written"));
        } else if (spec == null || reading == null || lost(key) != null) {
            receipt.failed(ReplicatedJournal.lost(key, "this node no longer owns its shard, and nothing was written"));
        } else {
            return reading.owner();
        }
        return null;
    }

    /** Adds the replicated framing to a coalescing write. */
    private record WrappedChange(Draft change, EncodedSpec spec) implements Draft {
        private static final int MORE_BYTES = 1;

        @Override
        public byte[] finish() {
            return ReplicatedEntry.wrap(Entry.Kind.CHANGE, change.finish(), spec)
                    .payload();
        }

        @Override
        public int maxBytes() {
            return change.maxBytes() + MORE_BYTES;
        }

        @Override
        public void safe() {
            change.safe();
        }

        @Override
        public void failed(JournalException cause) {
            change.failed(cause);
        }

        @Override
        public @Nullable QueryableState queryableState() {
            return change.queryableState();
        }
    }

    @Override
    public @Nullable JournalException lost(String key) {
        var reading = readings.get(key);
        return reading != null && ownership(key, reading.name()) == reading.owner() ? null : moved(key);
    }

    @Override
    public long fencingToken(String key) {
        var reading = readings.get(key);
        var lost = lost(key);
        if (reading == null || lost != null) {
            throw lost == null ? moved(key) : lost;
        }
        return reading.owner().epoch();
    }

    /** A key that was not read has lost its state, so it gets a generation that no live actor shares. */
    @Override
    public long generation(String key) {
        var reading = readings.get(key);
        return reading == null ? Long.MAX_VALUE : reading.generation();
    }

    @Override
    public boolean help(BooleanSupplier done) {
        return states.journal().help(done);
    }

    @Override
    public boolean wakesActors() {
        return states.journal().wakesActors();
    }

    @Override
    public boolean keepsQueryableStates() {
        return states.journal().keepsQueryableStates();
    }

    @Override
    public int snapshotThresholdBytes() {
        return states.journal().snapshotThresholdBytes();
    }

    @Override
    public int maxPayloadBytes(String key) {
        return ReplicatedEntry.maxPayloadBytes(states.journal().maxPayloadBytes(key), specs.apply(key));
    }

    @Override
    public Set<String> keys() {
        return Set.copyOf(readings.keySet());
    }

    @Override
    public CompletableFuture<List<Entry>> peek(ReplicaName name) {
        return states.find(name.key()).thenApply(Stored::entries);
    }

    @Override
    public void findSharedSingletons(Consumer<Shard> found) {
        states.findKeys(
                Shard.allOfSharedSingletons(),
                keys -> keys.stream()
                        .map(each -> ReplicaName.parse(each).shard())
                        .distinct()
                        .sorted()
                        .forEach(found));
    }

    @Override
    public SharedStates sharedStates() {
        return states;
    }

    @Override
    public void forget(String key) {
        readings.remove(key);
        withoutSpec.remove(key);
    }

    /** The node closes the shared journal. */
    @Override
    public void close() {}
}
