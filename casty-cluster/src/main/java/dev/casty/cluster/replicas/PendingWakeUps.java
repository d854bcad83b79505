package dev.casty.cluster.replicas;

import dev.casty.cluster.replicas.ActivationRequest;
import dev.casty.cluster.replicas.ActivationRequest.Outcome;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.host.Waker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Retries the wake-up of replicated actors that are due, until this node has woken them or sees their state change.
 * Each node with a replica finds the actor's owner, and takes over the shard if it has none. The owner may be dead but
 * not yet detected, or may be handing the shard over, so the node retries when that becomes apparent. A reminder
 * therefore waits no longer for a failover than an ask does. Confined to the event loop.
 */
final class PendingWakeUps {
    private static final long LOOK_NANOS = 100_000_000;
    /** After this time the journal reports the actor again if it is still due. */
    private static final long KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(Waker.AGAIN_MILLIS);
    /** Actors beyond this limit are tried once, and then wait for the journal to report them again. */
    private static final int MAX_PENDING = 10_000;

    private static final long NOBODY = 0;

    private final Function<ReplicaName, Replicas> replicas;
    private final LongPredicate isLive;
    private final Predicate<String> isPostponed;
    private final Loop loop;
    private final Map<String, WakeUp> pending = new LinkedHashMap<>();
    private boolean isLooking;

    /**
     * Creates an empty set of wake-ups.
     *
     * @param isLive whether the node with a storage ID is alive
     * @param isPostponed whether an actor is known not to have been spawned by its parent
     */
    PendingWakeUps(
            Function<ReplicaName, Replicas> replicas, LongPredicate isLive, Predicate<String> isPostponed, Loop loop) {
        this.isPostponed = isPostponed;
        this.replicas = replicas;
        this.isLive = isLive;
        this.loop = loop;
    }

    void add(String key) {
        if (isPostponed.test(key)) {
            return;
        }
        var wakeUp = new WakeUp(key);
        if (pending.size() < MAX_PENDING || pending.containsKey(key)) {
            pending.put(key, wakeUp);
        }
        wakeUp.attempt();
        lookLater();
    }

    /** Cancels the wake-up of an actor whose state has changed. The journal reports it again if it is still due. */
    void remove(String key) {
        pending.remove(key);
    }

    private void lookLater() {
        if (!isLooking && !pending.isEmpty()) {
            isLooking = true;
            loop.schedule(LOOK_NANOS, this::look);
        }
    }

    private void look() {
        isLooking = false;
        long now = loop.nanoTime();
        pending.values().removeIf(each -> now - each.dueNanos > KEPT_NANOS);
        pending.values().stream().filter(WakeUp::isWorthAnotherAttempt).toList().forEach(WakeUp::attempt);
        lookLater();
    }

    private final class WakeUp {
        private final String key;
        /** The top-level ancestor, which is the actor that a node activates. */
        private final ReplicaName top;

        private final long dueNanos = loop.nanoTime();
        private boolean isUnderWay;
        /** The storage ID of the owner that the last attempt was redirected to. */
        private long leftTo = NOBODY;

        WakeUp(String key) {
            this.key = key;
            top = ReplicaName.parse(ReplicaName.parse(key).root());
        }

        boolean isWorthAnotherAttempt() {
            return !isUnderWay
                    && (leftTo == NOBODY
                            || !isLive.test(leftTo)
                            || replicas.apply(top).isHere(top.shard()));
        }

        void attempt() {
            isUnderWay = true;
            replicas.apply(top).activate(top, new ActivationRequest(top.key(), null, null, null), this::conclude);
        }

        private void conclude(Outcome outcome) {
            isUnderWay = false;
            switch (outcome) {
                case Outcome.Runs(var cell) -> {
                    pending.remove(key, this);
                    cell.remind(pathBelowTop());
                }
                case Outcome.Refused refused -> pending.remove(key, this);
                case Outcome.NotNow notNow -> leftTo = NOBODY;
                case Outcome.Elsewhere(long store) -> leftTo = store;
            }
        }

        private List<String> pathBelowTop() {
            int length = top.key().length();
            return key.length() == length
                    ? List.of()
                    : List.of(key.substring(length + 1).split("/", -1));
        }
    }
}
