package dev.casty.cluster.node;

import dev.casty.ActorStoppedException;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.cluster.wire.Primitives;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Lets tests observe and trigger node internals that users can reach only by chance, if at all. */
public final class NodeInternals {
    private static final int REFUSED = 2;
    private static final long CHECK_NANOS = 100_000;
    /** Shorter than a lease. */
    private static final long TIMEOUT_NANOS = 500_000_000;

    private NodeInternals() {}

    private static ClusterNode node(ClusterSystem system) {
        return ((DefaultClusterSystem) system).node();
    }

    private static <T> T onLoop(ClusterSystem system, Supplier<T> question) {
        return CompletableFuture.supplyAsync(
                        question, node(system).wiring().transport.loop()::execute)
                .join();
    }

    /** Whether a replicated actor is passivated on this node, which would reactivate it. */
    public static boolean isPassivated(ClusterSystem system, String key) {
        return onLoop(system, () -> node(system).wiring().sharding.actors().isPassivatedHere(key));
    }

    /**
     * Expires a node's lease after an actor is passivated but before the node is notified. Returns false if the actor
     * doesn't run there or isn't passivated.
     */
    public static boolean expireLeaseDuringPassivation(ClusterSystem system, String key) {
        return onLoop(system, () -> {
            var cell = node(system).wiring().sharding.actors().hosted(key);
            long end = System.nanoTime() + TIMEOUT_NANOS;
            while (cell != null && !cell.hasPassivated() && System.nanoTime() < end) {
                LockSupport.parkNanos(CHECK_NANOS);
            }
            if (cell == null || !cell.hasPassivated()) {
                return false;
            }
            Objects.requireNonNull(node(system).wiring().sharding.owners())
                    .shards()
                    .leaseLost();
            return true;
        });
    }

    /** Makes a node hand its directory entries to a peer again, as it may do twice when a partition heals. */
    public static void repeatHandoff(ClusterSystem from, ClusterSystem to) {
        var wiring = node(from).wiring();
        wiring.loop.execute(() -> wiring.directory.handoff().appeared(node(to).self()));
    }

    /** Makes a node reject owner lookups that were sent to other nodes. Lookups are numbered from 1. */
    public static void forgeRejections(ClusterSystem impostor, ClusterSystem asker, int questions) {
        var link = node(impostor).wiring().links.to(node(asker).self());
        for (int number = 1; number <= questions; number++) {
            int answered = number;
            link.send(out -> {
                Primitives.writeVarint(out.writeByte(ItemKind.ACTIVATED), answered);
                FailureCodec.write(out.writeByte(REFUSED), new ActorStoppedException("says an impostor", null));
            });
        }
    }
}
