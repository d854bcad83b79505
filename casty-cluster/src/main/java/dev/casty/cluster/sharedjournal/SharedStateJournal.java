package dev.casty.cluster.sharedjournal;

import dev.casty.cluster.hosting.DeferredCreations;
import dev.casty.cluster.hosting.ResidentActors;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.hosting.StateJournal;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.shard.StateUnavailableException;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.durable.layout.AmbiguousStateException;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.commit.StagingJournal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The journal that actors write to when all nodes share one database. The actor's thread passes each change directly to
 * the shard's owner, which writes it with its fencing token.
 */
public final class SharedStateJournal implements StateJournal, CommitJournal, StagingJournal {
    private final SharedStateStore states;
    private final Function<Shard, @Nullable Object> ownerships;
    private final ResidentActors actors;
    private final BooleanSupplier closing;
    private final DeferredCreations creations;
    private final Map<String, ReadStamp> stamps = new ConcurrentHashMap<>();
    /** The actors of a shard share one stamp for as long as it is current. */
    private final Map<Shard, ReadStamp> latestStamps = new ConcurrentHashMap<>();
    /**
     * The top-level actors that found no entries and have written none since. Their first entry, which records the
     * spec, was written before they started, so the journal has lost it.
     */
    private final Set<String> withoutSpec = ConcurrentHashMap.newKeySet();

    /** The owner and journal generation under which a state was read. Under any other owner the state is outdated. */
    private record ReadStamp(FencedPrimary owner, long generation) {}

    public SharedStateJournal(
            SharedStateStore states,
            Function<Shard, @Nullable Object> ownerships,
            ResidentActors actors,
            BooleanSupplier closing) {
        this.states = states;
        this.ownerships = ownerships;
        this.actors = actors;
        this.closing = closing;
        creations = new DeferredCreations(this::appendCreation, actors::retire);
    }

    /** Records the current owner of a state, or returns false if that is not this node. */
    private boolean stamp(String key) {
        if (ownerships.apply(ShardedName.parse(key).shard()) instanceof FencedPrimary owner) {
            long generation = states.generation();
            var stamp = latestStamps.get(owner.shard());
            if (stamp == null || stamp.owner() != owner || stamp.generation() != generation) {
                stamp = new ReadStamp(owner, generation);
                latestStamps.put(owner.shard(), stamp);
            }
            stamps.put(key, stamp);
            return true;
        }
        return false;
    }

    @Override
    public void deferCreation(String key, long sequence, Entry creation) {
        if (stamp(key)) {
            creations.add(key, sequence, creation);
        }
    }

    @Override
    public void flushCreation(String key) {
        creations.flush(key);
    }

    private void appendCreation(String key, long sequence, Entry creation, Receipt receipt) {
        var owner = owner(key, actors.specOf(key), receipt);
        if (owner != null) {
            owner.append(key, sequence, creation, receipt);
        }
    }

    @Override
    public void whileCached(String key, Stored state, Runnable task) {
        states.whileCached(key, state, task);
    }

    @Override
    public @Nullable String readRefusal() {
        return states.refusal();
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        return creations.read(key, () -> readStored(key));
    }

    private CompletableFuture<Stored> readStored(String key) {
        if (!stamp(key)) {
            return CompletableFuture.failedFuture(ownershipLost(key));
        }
        boolean isChild = !ShardedName.rootOf(key).equals(key);
        return states.find(key)
                .thenApply(stored -> {
                    if (stored.entries().isEmpty() && !isChild) {
                        withoutSpec.add(key);
                    } else {
                        withoutSpec.remove(key);
                    }
                    return new Stored(stored.sequence(), ShardedEntry.unwrap(stored.entries()));
                })
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(readFailure(key, isChild, failure)));
    }

    /**
     * A top-level actor that can't read its state is retired, and its next message activates it again. Only its parent
     * can create a child, so a child fails instead, and is restarted until the journal responds.
     */
    private static JournalException readFailure(String key, boolean isChild, Throwable failure) {
        if (failure.getCause() instanceof AmbiguousStateException ambiguous) {
            return ambiguous;
        }
        return isChild && failure.getCause() instanceof JournalUnavailableException unavailable
                ? unavailable
                : StateUnavailableException.of(key, "the journal did not respond: " + failure.getMessage());
    }

    private static JournalException ownershipLost(String key) {
        return StateUnavailableException.of(key, "this node no longer owns its shard");
    }

    /** Refuses several entries, which are {@linkplain #stage staged} one by one and committed to the shared journal. */
    @Override
    public void commit(Commit commit) {
        var entry = commit.singleEntryOrRefuse(this);
        if (entry == null) {
            return;
        }
        if (entry.content().isDraft() && !withoutSpec.contains(entry.key())) {
            appendDraft(entry, commit.receipt());
        } else {
            append(entry.key(), entry.sequence(), entry.kind(), entry.content().sealed(), commit.receipt());
        }
    }

    private void append(String key, long sequence, Entry.Kind kind, EntryContent.Sealed content, Receipt receipt) {
        creations.flush(key);
        var spec = actors.specOf(key, kind, content.payload());
        var entry = spec == null ? null : frame(key, kind, content, spec);
        var owner = owner(key, spec, receipt);
        if (owner != null && entry != null) {
            owner.append(key, sequence, entry.kind(), content.withPayload(entry.payload()), receipt);
        }
    }

    private Entry frame(String key, Entry.Kind kind, EntryContent.Sealed content, EncodedSpec spec) {
        // The first change is the whole state, and a snapshot records the spec.
        boolean isFirstChange = withoutSpec.remove(key) && kind == Entry.Kind.CHANGE;
        return ShardedEntry.wrap(isFirstChange ? Entry.Kind.SNAPSHOT : kind, content.payload(), spec);
    }

    /** Waits for the actor's creation, which another node's commit could otherwise overtake. */
    @Override
    public CompletableFuture<Commit> stage(Commit commit) {
        var own = commit.entries().getFirst();
        var key = own.key();
        var content = own.content().sealed();
        var spec = actors.specOf(key, own.kind(), content.payload());
        var stamp = stamps.get(key);
        var obstacle = obstacle(key, spec, stamp);
        if (obstacle != null) {
            return CompletableFuture.failedFuture(obstacle);
        }
        var entry = frame(key, own.kind(), content, Objects.requireNonNull(spec, "spec"));
        var staged = Objects.requireNonNull(stamp, "stamp")
                .owner()
                .stage(key, own.sequence(), entry.kind(), content.withPayload(entry.payload()), commit.receipt());
        return creations.flushed(key).thenApply(_ -> staged);
    }

    private void appendDraft(CommitEntry draft, Receipt receipt) {
        var key = draft.key();
        creations.flush(key);
        var owner = owner(key, actors.specOf(key), receipt);
        if (owner != null) {
            owner.appendDraft(key, draft.sequence(), draft.content(), receipt);
        }
    }

    /** Returns the owner that writes an actor's changes, or fails the receipt and returns null. */
    private @Nullable FencedPrimary owner(String key, @Nullable EncodedSpec spec, Receipt receipt) {
        var stamp = stamps.get(key);
        var obstacle = obstacle(key, spec, stamp);
        if (obstacle != null) {
            receipt.failed(obstacle);
            return null;
        }
        return Objects.requireNonNull(stamp, "stamp").owner();
    }

    /** Returns why this node can't write an actor's entries, or null. */
    private @Nullable JournalException obstacle(String key, @Nullable EncodedSpec spec, @Nullable ReadStamp stamp) {
        var notCreated = creations.failure(key);
        if (notCreated != null) {
            return notCreated;
        } else if (closing.getAsBoolean()) {
            return StateUnavailableException.of(key, "its node is closing, and nothing was written");
        } else if (spec == null || stamp == null || !isCurrent(stamp)) {
            return StateUnavailableException.of(key, "this node no longer owns its shard, and nothing was written");
        }
        return null;
    }

    @Override
    public @Nullable JournalException lost(String key) {
        var stamp = stamps.get(key);
        // The journal is lost if a single process has taken it over during a pause of this node.
        return stamp != null && isCurrent(stamp) && states.journal().lost(key) == null ? null : ownershipLost(key);
    }

    private boolean isCurrent(ReadStamp stamp) {
        return ownerships.apply(stamp.owner().shard()) == stamp.owner();
    }

    @Override
    public long fencingToken(String key) {
        var stamp = stamps.get(key);
        var lost = lost(key);
        if (stamp == null || lost != null) {
            throw lost == null ? ownershipLost(key) : lost;
        }
        return stamp.owner().epoch();
    }

    /** A key that was not read has lost its state, so it gets a generation that no live actor shares. */
    @Override
    public long generation(String key) {
        var stamp = stamps.get(key);
        return stamp == null ? Long.MAX_VALUE : stamp.generation();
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
        return ShardedEntry.maxPayloadBytes(states.journal().maxPayloadBytes(key), actors.specOf(key));
    }

    @Override
    public String kind() {
        return "sharded";
    }

    @Override
    public Set<String> keys() {
        return Set.copyOf(stamps.keySet());
    }

    @Override
    public CompletableFuture<List<Entry>> peek(ShardedName name) {
        return states.find(name.key()).thenApply(Stored::entries);
    }

    @Override
    public void forget(String key) {
        stamps.remove(key);
        creations.remove(key);
        withoutSpec.remove(key);
    }

    /** The node closes the shared journal. */
    @Override
    public void close() {}
}
