package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.ownership.OwnershipContext;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.ShardLifecycle;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.shard.Shard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Prepares a node's replicas for a scrub of the journals: it drops the copies of shards that have moved to other stores, and waits
 * until the replicas of the owned shards have all earlier writes. Used once, on the loop.
 */
final class ReplicaCleanup {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_POLLS = 100;

    private final OwnershipContext context;
    private final ReplicaStore store;
    private final Supplier<Map<String, Long>> missing;
    private final List<BooleanSupplier> replicated;
    private final Deque<Shard> remaining;
    private final CompletableFuture<String> problem = new CompletableFuture<>();

    /** {@code missing} returns the number of actors that lack a replica, by node name. */
    ReplicaCleanup(ShardLifecycle shards, ReplicaStore store, Supplier<Map<String, Long>> missing) {
        context = shards.context();
        this.store = store;
        this.missing = missing;
        replicated = shards.table().all().values().stream()
                .map(each -> QuorumOwnership.primaryOf(each).watchReplication())
                .toList();
        remaining = store.shards().stream()
                .filter(each -> store.size(each) > 0 && shards.table().get(each) == null)
                .sorted()
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    /** Completes with the reason why a replica may still have old values, or with an empty string. */
    CompletableFuture<String> run() {
        checkNextShard();
        return problem;
    }

    private void checkNextShard() {
        var shard = remaining.poll();
        if (shard == null) {
            awaitReplicas(MAX_POLLS);
            return;
        }
        context.registers().read(ShardAssignment.register(shard), register -> {
            if (register == null) {
                problem.complete("the coordination store did not answer");
                return;
            }
            var assignment = ShardAssignment.of(register);
            if (store.wasOneOf(assignment.authoritativeReplicas())) {
                // These may be the last copies, which a rescue needs.
                problem.complete("it keeps the stale replicas of " + shard + " until that shard has new ones");
            } else if (hasMovedAway(shard, assignment, context.self(), store)) {
                store.dropAll(shard);
            }
            checkNextShard();
        });
    }

    /** A store that has promised a later epoch may be a replica again. */
    static boolean hasMovedAway(Shard shard, ShardAssignment assignment, long self, ReplicaStore store) {
        return assignment.epoch() > 0
                && assignment.opened()
                && store.epoch(shard) <= assignment.epoch()
                && assignment.owner() != self
                && !assignment.replicas().contains(self);
    }

    private void awaitReplicas(int polls) {
        var lacking = new TreeSet<>(missing.get().keySet());
        lacking.remove(""); // A replica without a node has no old values.
        if (lacking.isEmpty() && replicated.stream().allMatch(BooleanSupplier::getAsBoolean)) {
            problem.complete("");
        } else if (polls == 0) {
            problem.complete(
                    lacking.isEmpty()
                            ? "a replica is lagging"
                            : "the replicas on " + String.join(", ", lacking) + " are not up to date");
        } else {
            context.loop().schedule(POLL_NANOS, () -> awaitReplicas(polls - 1));
        }
    }
}
