package dev.casty.cluster.replicas;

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
 * The replicated actors that are due, until this node has woken them or sees that they have changed. Each node with a copy looks who runs such an actor, and takes its shard
 * over if nobody does. The owner may be dead though nobody knows that yet, or give the shard away just then. So the node looks again when that shows: a reminder waits for
 * a failover no longer than an ask does.
 *
 * <p>On the loop.
 */
final class PendingWakeUps {
    private static final long LOOK_NANOS = 100_000_000;
    /** By then the journal tells of the actor again, if it is still due. */
    private static final long KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(Waker.AGAIN_MILLIS);
    /** Further actors are tried once, and then wait for the journal. */
    private static final int MAX_PENDING = 10_000;

    private static final long NOBODY = 0;

    private final Function<ReplicaName, Replicas> replicas;
    private final LongPredicate isLive;
    private final Predicate<String> isPostponed;
    private final Loop loop;
    private final Map<String, WakeUp> pending = new LinkedHashMap<>();
    private boolean isLooking;

    /**
     * Of one node.
     *
     * @param replicas how those of an actor are kept
     * @param isLive whether the node of another store seems to live
     * @param isPostponed whether an actor is known not to be spawned by its parent
     */
    PendingWakeUps(
            Function<ReplicaName, Replicas> replicas, LongPredicate isLive, Predicate<String> isPostponed, Loop loop) {
        this.isPostponed = isPostponed;
        this.replicas = replicas;
        this.isLive = isLive;
        this.loop = loop;
    }

    /** The actor of a key is due. */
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

    /** The actor of a key has changed. If it is still due, the journal says so. */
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
        /** The topmost parent, which is what a node runs. */
        private final ReplicaName top;

        private final long dueNanos = loop.nanoTime();
        private boolean isUnderWay;
        /** The store to whose node the last attempt has left the actor. */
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
