package dev.casty.cluster.hosting;

import dev.casty.AskException;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.LoopReceipt;
import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.durable.inspection.ReservedFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Activates sharded actors on the node that owns their shard. An existing actor starts with its stored state, and a new
 * one once its creation has been recorded, unless that can be {@linkplain DeferredCreations deferred}. Concurrent
 * requests for the same actor share one activation. Confined to the event loop.
 */
public final class ShardActivator {
    private final ShardedActors actors;
    private final ScopeCheck scopes;
    private final RouteHolders holders;
    private final Loop loop;
    private final NodeAddress self;
    private final int maxEntryBytes;
    /** The callers that wait for each activation in progress, by actor key. */
    private final Map<String, List<Waiter>> inProgress = new HashMap<>();

    public ShardActivator(
            ShardedActors actors,
            ScopeCheck scopes,
            RouteHolders holders,
            Loop loop,
            NodeAddress self,
            int maxEntryBytes) {
        this.actors = actors;
        this.scopes = scopes;
        this.holders = holders;
        this.loop = loop;
        this.self = self;
        this.maxEntryBytes = maxEntryBytes;
    }

    private record Waiter(Consumer<Outcome> callback, Runnable retry, boolean hasSpec) {}

    /** Activates an actor of a shard that this node owns. */
    public void activate(ShardAccess shard, ActivationRequest request, Consumer<Outcome> callback) {
        if (joinExisting(shard, request, callback)) {
            return;
        }
        shard.read(request.key(), state -> {
            var refusal = actors.journal().readRefusal();
            if (state == null) {
                complete(request.key(), new Outcome.RetryLater("its owner has changed"));
            } else if (refusal != null) {
                complete(request.key(), new Outcome.Refused(() -> new UnknownTypeException(refusal)));
            } else {
                start(shard, request, state);
            }
        });
    }

    /** Runs a task that changes an actor's stored state, and delays the actor's activation until it has completed. */
    public <T> CompletableFuture<T> whileInactive(ShardAccess shard, String key, Supplier<CompletableFuture<T>> task) {
        var waiters = new ArrayList<Waiter>();
        if (actors.resident(key) != null
                || actors.isEvicting(shard.shard())
                || inProgress.putIfAbsent(key, waiters) != null) {
            return CompletableFuture.failedFuture(new IllegalStateException("it is starting, stopping or moving"));
        }
        return task.get()
                .whenComplete((_, failure) -> loop.execute(() -> {
                    inProgress.remove(key);
                    waiters.forEach(each -> each.retry().run());
                }));
    }

    private void start(ShardAccess shard, ActivationRequest request, Stored state) {
        if (ShardedEntry.lacksSpec(state.entries())) {
            repair(shard, request, state);
            return;
        }
        var key = request.key();
        var requested = request.encoded();
        var stored = ShardedEntry.encodedSpec(state.entries());
        if (stored != null) {
            start(shard, request, state, stored);
        } else if (requested == null) {
            complete(key, new Outcome.Refused(() -> noSuchActor(key)));
        } else {
            scopes.check(key, requested, refusal -> {
                if (refusal == null) {
                    create(shard, request, state.sequence() + 1, requested);
                } else if (refusal.get() instanceof QuorumUnavailableException outage) {
                    complete(key, new Outcome.RetryLater(String.valueOf(outage.getMessage())));
                } else {
                    complete(key, new Outcome.Refused(refusal));
                }
            });
        }
    }

    private void create(ShardAccess shard, ActivationRequest request, long sequence, EncodedSpec requested) {
        var key = request.key();
        var creation = ShardedEntry.creation(requested);
        if (!request.isImplicit()) {
            holders.onCreated(shard.shard(), key);
        }
        // With ONE, the local replica is what makes this node the actor's owner. A shared journal eventually
        // forgets a deleted key, and would then reject the deferred entry's sequence number.
        boolean canDefer =
                shard.shard().isShared() ? sequence == 1 : shard.shard().consistency() != Consistency.ONE;
        if (!request.isImplicit() || !canDefer) {
            runAfter(creation, sequence, shard, request, requested);
            return;
        }
        actors.journal().deferCreation(key, sequence, creation);
        var outcome = run(shard, request, requested);
        if (!(outcome instanceof Outcome.Running)) {
            actors.journal().forget(key);
        }
        complete(key, outcome);
    }

    /**
     * Activates an actor from its stored state. The spawning node may run a newer application version, so the requested
     * spec replaces the stored one if this version can't instantiate that. It also does in the first spawn after a
     * deletion.
     */
    private void start(ShardAccess shard, ActivationRequest request, Stored state, EncodedSpec stored) {
        var key = request.key();
        var requested = request.encoded();
        boolean isSameSpec = stored.equals(requested);
        boolean startsIncarnation = requested != null
                && !isSameSpec
                && ReservedFields.isTombstone(
                        ShardedEntry.unwrap(state.entries().subList(0, 1)));
        // A copied state lacks its class if the actor has only refused a call.
        startsIncarnation |= stored.type().isEmpty();
        if (requested == null
                || (!startsIncarnation
                        && (isSameSpec || !stored.type().equals(requested.type()) || actors.canCreate(stored)))) {
            complete(
                    key, checkType(request, stored, () -> run(shard, request, requested == null ? stored : requested)));
            return;
        }
        runWithNewSpec(shard, request, state, requested);
    }

    /** Restores a missing spec from a spawn. A stored state may lack it because its first entry was lost. */
    private void repair(ShardAccess shard, ActivationRequest request, Stored state) {
        var key = request.key();
        var requested = request.encoded();
        var type = PlainEntries.type(ShardedEntry.unwrap(state.entries()));
        if (requested == null) {
            complete(
                    key,
                    new Outcome.Refused(() -> new UnknownTypeException("the journal has the state of " + key
                            + ", but has lost the entry that records how to create the actor. Spawn"
                            + " the actor to repair it")));
        } else if (type != null && !type.equals(requested.type())) {
            complete(key, typeMismatch(key, type, requested.type()));
        } else {
            runWithNewSpec(shard, request, state, requested);
        }
    }

    private void runWithNewSpec(ShardAccess shard, ActivationRequest request, Stored state, EncodedSpec requested) {
        var key = request.key();
        var entry = ShardedEntry.withNewSpec(state.entries(), requested);
        if (entry.payload().length > maxEntryBytes) {
            complete(key, run(shard, request, requested)); // the next snapshot records the spec
        } else {
            runAfter(entry, state.sequence() + 1, shard, request, requested);
        }
    }

    /** Answers or queues the request if the actor is running, starting or stopping; otherwise returns false. */
    private boolean joinExisting(ShardAccess shard, ActivationRequest request, Consumer<Outcome> callback) {
        var resident = actors.resident(request.key());
        var requested = request.encoded();
        if (resident != null && requested != null && !resident.cell().isTerminating()) {
            if (!request.isImplicit()) {
                actors.journal().flushCreation(request.key());
            }
            actors.offerSpawn(resident, requested);
        }
        if (resident != null && !resident.cell().isTerminating()) {
            callback.accept(checkType(request, actors.specOf(resident), () -> new Outcome.Running(resident.cell())));
            return true;
        }
        if (resident != null || actors.isEvicting(shard.shard())) {
            callback.accept(new Outcome.RetryLater("it is stopping on this node"));
            return true;
        }
        var waiter = new Waiter(callback, () -> activate(shard, request, callback), request.encoded() != null);
        var waiters = inProgress.get(request.key());
        if (waiters != null) {
            waiters.add(waiter);
            return true;
        }
        inProgress.put(request.key(), new ArrayList<>(List.of(waiter)));
        return false;
    }

    private static Outcome checkType(ActivationRequest request, EncodedSpec stored, Supplier<Outcome> onMatch) {
        return request.type() == null || stored.type().equals(request.type())
                ? onMatch.get()
                : typeMismatch(request.key(), stored.type(), request.type());
    }

    private static Outcome typeMismatch(String key, String stored, String requested) {
        return new Outcome.Refused(() -> new UnknownTypeException(
                "the name '" + key + "' belongs to a " + stored + ", not a " + requested + ": choose another name"));
    }

    /** Returns the failure for a message to an actor that has no state. */
    static AskException noSuchActor(String key) {
        return OutcomeCodec.missing(key + " now: its state was deleted, or it was never spawned")
                .cause();
    }

    /** Writes a snapshot with the actor's spec, which refs on other nodes lack, and then starts the actor from it. */
    private void runAfter(
            Entry snapshot, long sequence, ShardAccess shard, ActivationRequest request, EncodedSpec spec) {
        var key = request.key();
        var state = new Stored(sequence, List.of(snapshot));
        Runnable start = () -> complete(key, run(shard, request, spec));
        Runnable onDurable = () -> actors.journal().whileCached(key, state, start);
        var receipt = new LoopReceipt(
                loop, onDurable, cause -> complete(key, new Outcome.RetryLater(String.valueOf(cause.getMessage()))));
        shard.append(key, sequence, snapshot, receipt);
    }

    private Outcome run(ShardAccess shard, ActivationRequest request, EncodedSpec encoded) {
        if (!shard.isOwned() || actors.isEvicting(shard.shard())) {
            return new Outcome.RetryLater("its owner is changing");
        }
        try {
            return new Outcome.Running(actors.create(shard.shard(), request, encoded));
        } catch (CodecException | IllegalArgumentException e) {
            return new Outcome.Refused(() ->
                    new UnknownTypeException(request.key() + " can't be created on " + self + ": " + e.getMessage()));
        } catch (IllegalStateException closed) {
            // This node is closing, although other closing nodes may have just handed their actors to it.
            return new Outcome.RetryLater(self + " ends");
        }
    }

    /** Retries queued spawns, because their spec may work where the first one did not, or replace a stored one. */
    private void complete(String key, Outcome outcome) {
        var waiters = inProgress.remove(key);
        if (waiters == null) {
            return;
        }
        for (var each : waiters) {
            if (!(outcome instanceof Outcome.RetryLater) && each != waiters.getFirst() && each.hasSpec()) {
                each.retry().run();
            } else {
                each.callback().accept(outcome);
            }
        }
    }
}
