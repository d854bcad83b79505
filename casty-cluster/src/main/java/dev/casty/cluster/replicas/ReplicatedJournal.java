package dev.casty.cluster.replicas;

import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.ReplicationException;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The journal of actors with replicas: their entries go to the owner of their shard, which is this node as long as they run here. An entry is
 * safe when as many replicas have it as the actor's consistency asks for.
 */
final class ReplicatedJournal implements StateJournal {
    private final Function<ReplicaName, Replicas> replicas;
    private final Function<String, @Nullable EncodedSpec> specs;
    private final Loop loop;
    private final Limits limits;
    private final boolean wakesActors;
    private final BooleanSupplier closing;
    private final Consumer<String> deleting;
    /** Under which ownership each state was read: of another one it is an old state, whoever owns the shard now. */
    private final Map<String, Object> ownerships = new ConcurrentHashMap<>();

    /**
     * Of one node.
     *
     * @param replicas how those of an actor are kept
     * @param specs how the actor of a key, or whose child has it, is made; null if it does not run here
     * @param wakesActors whether the journal of this node does
     * @param closing whether the node ends
     * @param deleting told the key of a state that is about to be deleted
     */
    ReplicatedJournal(
            Function<ReplicaName, Replicas> replicas,
            Function<String, @Nullable EncodedSpec> specs,
            Loop loop,
            Limits limits,
            boolean wakesActors,
            BooleanSupplier closing,
            Consumer<String> deleting) {
        this.replicas = replicas;
        this.specs = specs;
        this.loop = loop;
        this.limits = limits;
        this.wakesActors = wakesActors;
        this.closing = closing;
        this.deleting = deleting;
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        var name = ReplicaName.parse(key);
        var read = new CompletableFuture<Stored>();
        loop.execute(() -> replicas.apply(name).read(key, name, new Replicas.Reader() {
            @Override
            public void owned(Object ownership) {
                ownerships.put(key, ownership);
            }

            @Override
            public void read(Stored state) {
                read.complete(new Stored(state.sequence(), ReplicatedEntry.unwrap(state.entries())));
            }

            @Override
            public void lost() {
                read.completeExceptionally(ReplicatedJournal.lost(key, "its shard is not this node's any more"));
            }
        }));
        return read;
    }

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        if (kind == Entry.Kind.DELETION) {
            deleting.accept(key);
        }
        if (closing.getAsBoolean()) {
            receipt.failed(lost(key, "its node ends, and nothing of this was written"));
            return;
        }
        int max = limits.maxMessageBytes();
        if (payload.length > max) {
            receipt.failed(new JournalException("an entry of " + key + " has " + payload.length
                    + " bytes, and replicas take at most " + max + " at once: change less with one message, split the"
                    + " state over several actors, or raise maxMessageBytes on all nodes"));
            return;
        }
        var name = ReplicaName.parse(key);
        var kept = replicas.apply(name);
        var merged = kept.merging(key);
        loop.execute(() -> {
            var spec = specs.apply(key);
            if (spec == null) {
                receipt.failed(kept.superseded(key));
            } else {
                var entry = ReplicatedEntry.wrap(kind, payload, spec);
                kept.append(new Replicas.StateChange(key, name, sequence, entry, ownerships.get(key), merged, receipt));
            }
        });
    }

    @Override
    public @Nullable JournalException lost(String key) {
        var name = ReplicaName.parse(key);
        return lost(key, name, replicas.apply(name));
    }

    private @Nullable JournalException lost(String key, ReplicaName name, Replicas kept) {
        var ownership = kept.ownership(key, name);
        return ownership != null && ownership == ownerships.get(key)
                ? null
                : lost(key, "its shard is not this node's any more");
    }

    @Override
    public long fencingToken(String key) {
        var name = ReplicaName.parse(key);
        var kept = replicas.apply(name);
        var epoch = kept.epoch(name.shard());
        // Only now: if it is still the same ownership, the epoch was one of it.
        var lost = epoch.isPresent() ? lost(key, name, kept) : null;
        if (lost != null) {
            throw lost;
        }
        return epoch.orElse(0);
    }

    static JournalException lost(String key, String why) {
        return new ReplicationException("the state of " + key + " is not here: " + why);
    }

    /** Each node's own journal says which of its copies are due. */
    @Override
    public boolean wakesActors() {
        return wakesActors;
    }

    @Override
    public void forget(String key) {
        ownerships.remove(key);
    }

    /** With a snapshot goes how the actor is made. */
    @Override
    public int maxPayloadBytes(String key) {
        var spec = specs.apply(key);
        int besides = EncodedSpec.MAX_TYPE_BYTES + (spec == null ? 0 : spec.bytes().length);
        return Math.max(0, limits.maxMessageBytes() - besides);
    }

    @Override
    public Set<String> keys() {
        return Set.copyOf(ownerships.keySet());
    }

    @Override
    public void close() {
        // Its stores are closed with the node.
    }
}
