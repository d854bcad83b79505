package dev.casty.cluster.replicated.journal;

import dev.casty.cluster.hosting.DeferredCreations;
import dev.casty.cluster.hosting.ResidentActors;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.hosting.StateJournal;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.shard.StateUnavailableException;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The journal that replicated actors write to. It passes their entries to the {@link StateReplication}, and an entry is
 * committed once as many replicas have it as the actor's consistency level requires.
 */
public final class ReplicatedJournal implements StateJournal {
    private final Function<ShardedName, StateReplication> strategies;
    private final ResidentActors actors;
    private final Loop loop;
    private final boolean wakesActors;
    private final BooleanSupplier closing;
    private final DeferredCreations creations;
    private final Map<String, Ownership> ownerships = new ConcurrentHashMap<>();

    /** The ownership token under which a state was read. Under any other token the state is outdated. */
    private record Ownership(StateReplication strategy, Shard shard, Object token) {}

    /**
     * Creates the journal of one node.
     *
     * @param wakesActors whether the node's own journal supports wake-ups
     */
    public ReplicatedJournal(
            Function<ShardedName, StateReplication> strategies,
            ResidentActors actors,
            Loop loop,
            boolean wakesActors,
            BooleanSupplier closing) {
        this.strategies = strategies;
        this.actors = actors;
        this.loop = loop;
        this.wakesActors = wakesActors;
        this.closing = closing;
        creations = new DeferredCreations(this::appendCreation, actors::retire);
    }

    @Override
    public void deferCreation(String key, long sequence, Entry creation) {
        var name = ShardedName.parse(key);
        var token = strategies.apply(name).ownership(key, name.shard());
        if (token != null) {
            recordOwnership(key, name, token);
        }
        creations.add(key, sequence, creation);
    }

    private void recordOwnership(String key, ShardedName name, Object token) {
        ownerships.put(key, new Ownership(strategies.apply(name), name.shard(), token));
    }

    private @Nullable Object tokenOf(String key) {
        var ownership = ownerships.get(key);
        return ownership == null ? null : ownership.token();
    }

    @Override
    public void flushCreation(String key) {
        creations.flush(key);
    }

    private void appendCreation(String key, long sequence, Entry creation, Receipt receipt) {
        var name = ShardedName.parse(key);
        var change = new StateReplication.StateChange(key, name, sequence, creation, tokenOf(key), null, receipt);
        loop.execute(() -> strategies.apply(name).append(change));
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        return creations.read(key, () -> readStored(key));
    }

    private CompletableFuture<Stored> readStored(String key) {
        var name = ShardedName.parse(key);
        var read = new CompletableFuture<Stored>();
        loop.execute(() -> strategies.apply(name).read(key, name, token -> recordOwnership(key, name, token), state -> {
            if (state == null) {
                read.completeExceptionally(StateUnavailableException.of(key, "this node no longer owns its shard"));
            } else {
                read.complete(new Stored(state.sequence(), ShardedEntry.unwrap(state.entries())));
            }
        }));
        return read;
    }

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        if (closing.getAsBoolean()) {
            receipt.failed(StateUnavailableException.of(key, "its node is closing, and nothing was written"));
            return;
        }
        var name = ShardedName.parse(key);
        var strategy = strategies.apply(name);
        var merged = strategy.merging(key);
        creations.flush(key);
        loop.execute(() -> {
            var spec = actors.specOf(key, kind, payload);
            var notCreated = creations.failure(key);
            if (notCreated != null) {
                receipt.failed(notCreated);
            } else if (spec == null) {
                receipt.failed(strategy.superseded(key));
            } else {
                var entry = ShardedEntry.wrap(kind, payload, spec);
                strategy.append(
                        new StateReplication.StateChange(key, name, sequence, entry, tokenOf(key), merged, receipt));
            }
        });
    }

    @Override
    public @Nullable JournalException lost(String key) {
        var ownership = ownerships.get(key);
        return ownership != null && ownership.strategy().ownership(key, ownership.shard()) == ownership.token()
                ? null
                : StateUnavailableException.of(key, "this node no longer owns its shard");
    }

    @Override
    public long fencingToken(String key) {
        var name = ShardedName.parse(key);
        var strategy = strategies.apply(name);
        var epoch = strategy.epoch(name.shard());
        // Checked after reading the epoch: if the ownership is unchanged, the epoch belongs to it.
        var lost = epoch.isPresent() ? lost(key) : null;
        if (lost != null) {
            throw lost;
        }
        return epoch.orElse(0);
    }

    @Override
    public boolean wakesActors() {
        return wakesActors;
    }

    @Override
    public CompletableFuture<List<Entry>> peek(ShardedName name) {
        return strategies.apply(name).peek(name);
    }

    @Override
    public void forget(String key) {
        ownerships.remove(key);
        creations.remove(key);
    }

    @Override
    public int maxPayloadBytes(String key) {
        return ShardedEntry.maxPayloadBytes(Integer.MAX_VALUE, actors.specOf(key));
    }

    @Override
    public Set<String> keys() {
        return Set.copyOf(ownerships.keySet());
    }

    @Override
    public void close() {
        // The underlying stores are closed with the node.
    }
}
