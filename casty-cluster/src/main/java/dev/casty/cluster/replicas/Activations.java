package dev.casty.cluster.replicas;

import dev.casty.ActorStoppedException;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.replicas.ActivationRequest.Outcome;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.transport.Loop;
import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.insight.Parts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Activates replicated actors on the node that owns their shard. An existing actor starts with the state from its
 * replicas, and a new one starts once the replicas have recorded its creation. Concurrent requests for the same actor
 * share one activation. Confined to the event loop.
 */
final class Activations {
    private final ReplicatedCells cells;
    private final ScopeCheck scopes;
    private final Loop loop;
    private final NodeAddress self;
    private final int maxBytes;
    /** The callers that wait for each activation in progress, by actor key. */
    private final Map<String, List<Waiting>> beginning = new HashMap<>();

    Activations(ReplicatedCells cells, ScopeCheck scopes, Loop loop, NodeAddress self, int maxBytes) {
        this.cells = cells;
        this.scopes = scopes;
        this.loop = loop;
        this.self = self;
        this.maxBytes = maxBytes;
    }

    private record Waiting(Consumer<Outcome> asker, Runnable again, boolean knowsHow) {}

    /** Activates an actor of a shard that this node owns. */
    void activate(OwnedCopies copies, ActivationRequest request, Consumer<Outcome> asker) {
        if (isHereOrBegins(copies, request, asker)) {
            return;
        }
        copies.read(request.key(), state -> {
            if (state == null) {
                begun(request.key(), new Outcome.NotNow("its owner has changed"));
            } else {
                begin(copies, request, state);
            }
        });
    }

    private void begin(OwnedCopies copies, ActivationRequest request, Stored state) {
        if (ReplicatedEntry.lacksSpec(state.entries())) {
            repair(copies, request, state);
            return;
        }
        var key = request.key();
        var wanted = request.encoded();
        var known = ReplicatedEntry.encodedSpec(state.entries());
        if (known != null) {
            begin(copies, request, state, known);
        } else if (wanted == null) {
            begun(key, nobody(key));
        } else {
            scopes.check(key, wanted, refusal -> {
                if (refusal == null) {
                    // A quorum must have recorded the actor before it handles its first message.
                    copies.append(
                            key,
                            state.sequence() + 1,
                            ReplicatedEntry.birth(wanted),
                            birth(key, () -> run(copies, request, wanted)));
                } else {
                    begun(key, new Outcome.Refused(refusal));
                }
            });
        }
    }

    /**
     * Activates an actor from its stored state. The spawning node may run a newer application version, so the requested
     * spec replaces the stored one if this version can't instantiate that. It also does in the first spawn after a
     * deletion.
     */
    private void begin(OwnedCopies copies, ActivationRequest request, Stored state, EncodedSpec known) {
        var key = request.key();
        var wanted = request.encoded();
        boolean startsIncarnation = wanted != null
                && !wanted.equals(known)
                && Parts.isTombstone(ReplicatedEntry.unwrap(state.entries().subList(0, 1)));
        if (wanted == null || !startsIncarnation && (!known.type().equals(wanted.type()) || cells.canMake(known))) {
            begun(key, ofType(request, known, () -> run(copies, request, wanted == null ? known : wanted)));
            return;
        }
        runWithNewSpec(copies, request, state, wanted);
    }

    /** Restores a missing spec from a spawn. Earlier versions wrote a state without one if its first entry was lost. */
    private void repair(OwnedCopies copies, ActivationRequest request, Stored state) {
        var key = request.key();
        var wanted = request.encoded();
        var type = PlainEntries.type(ReplicatedEntry.unwrap(state.entries()));
        if (wanted == null) {
            begun(
                    key,
                    new Outcome.Refused(() -> new UnknownTypeException("the journal has the state of " + key
                            + ", but has lost the entry that records how to create the actor. Spawn"
                            + " the actor to repair it")));
        } else if (type != null && !type.equals(wanted.type())) {
            begun(key, otherType(key, type, wanted.type()));
        } else {
            runWithNewSpec(copies, request, state, wanted);
        }
    }

    private void runWithNewSpec(OwnedCopies copies, ActivationRequest request, Stored state, EncodedSpec wanted) {
        var key = request.key();
        var entry = ReplicatedEntry.madeAnew(state.entries(), wanted);
        if (entry.payload().length > maxBytes) {
            begun(key, run(copies, request, wanted)); // the next snapshot records the spec
        } else {
            copies.append(key, state.sequence() + 1, entry, birth(key, () -> run(copies, request, wanted)));
        }
    }

    /** Answers or queues the request if the actor is running, starting or stopping; otherwise returns false. */
    private boolean isHereOrBegins(OwnedCopies copies, ActivationRequest request, Consumer<Outcome> asker) {
        var resident = cells.resident(request.key());
        var wanted = request.encoded();
        if (resident != null && wanted != null && !resident.cell().endsSoon()) {
            cells.offerSpawn(resident, wanted);
        }
        if (resident != null && !resident.cell().endsSoon()) {
            asker.accept(ofType(request, resident.encoded(), () -> new Outcome.Runs(resident.cell())));
            return true;
        }
        if (resident != null || cells.isEvicting(copies.shard())) {
            asker.accept(new Outcome.NotNow("it is stopping on this node"));
            return true;
        }
        var waiting = new Waiting(asker, () -> activate(copies, request, asker), request.encoded() != null);
        var others = beginning.get(request.key());
        if (others != null) {
            others.add(waiting);
            return true;
        }
        beginning.put(request.key(), new ArrayList<>(List.of(waiting)));
        return false;
    }

    private static Outcome ofType(ActivationRequest request, EncodedSpec known, Supplier<Outcome> ifSo) {
        return request.type() == null || known.type().equals(request.type())
                ? ifSo.get()
                : otherType(request.key(), known.type(), request.type());
    }

    private static Outcome otherType(String key, String known, String wanted) {
        return new Outcome.Refused(() -> new UnknownTypeException(
                "the name '" + key + "' belongs to a " + known + ", not a " + wanted + ": choose another name"));
    }

    private static Outcome nobody(String key) {
        return new Outcome.Refused(() -> absence(key));
    }

    /** Returns the failure for a message to an actor that has no state. */
    static ActorStoppedException absence(String key) {
        return new ActorStoppedException(
                "there is no actor " + key + " now: its state was deleted, or it was never spawned", null);
    }

    private Receipt birth(String key, Supplier<Outcome> running) {
        return new Receipt() {
            @Override
            public void safe() {
                loop.dispatch(() -> begun(key, running.get()));
            }

            @Override
            public void failed(JournalException cause) {
                loop.dispatch(() -> begun(key, new Outcome.NotNow(String.valueOf(cause.getMessage()))));
            }
        };
    }

    private Outcome run(OwnedCopies copies, ActivationRequest request, EncodedSpec encoded) {
        if (!copies.isOwned() || cells.isEvicting(copies.shard())) {
            return new Outcome.NotNow("its owner is changing");
        }
        try {
            return new Outcome.Runs(cells.make(copies.shard(), request, encoded));
        } catch (CodecException | IllegalArgumentException e) {
            return new Outcome.Refused(() ->
                    new UnknownTypeException(request.key() + " can't be created on " + self + ": " + e.getMessage()));
        } catch (IllegalStateException ended) {
            // This node is closing, although other closing nodes may have just handed their actors to it.
            return new Outcome.NotNow(self + " ends");
        }
    }

    /** Retries queued spawns, because their spec may work where the first one did not, or replace a stored one. */
    private void begun(String key, Outcome outcome) {
        var all = beginning.remove(key);
        if (all == null) {
            return;
        }
        for (var each : all) {
            if (!(outcome instanceof Outcome.NotNow) && each != all.getFirst() && each.knowsHow()) {
                each.again().run();
            } else {
                each.asker().accept(outcome);
            }
        }
    }
}
