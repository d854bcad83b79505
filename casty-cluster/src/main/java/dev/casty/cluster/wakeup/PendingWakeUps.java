package dev.casty.cluster.wakeup;

import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.hosting.ActivationRequest;
import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.hosting.HostingStrategy;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.durable.effects.wakeup.WakeUpPoller;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Retries the wake-up of sharded actors that are due, until this node has woken them or sees their state change.
 * Each node that is notified finds the actor's owner, and takes over the shard if it has none. The owner may be dead
 * but not yet detected, or may be handing the shard over, so the node retries when that becomes apparent. A reminder
 * therefore waits no longer for a failover than an ask does. Confined to the event loop.
 */
public final class PendingWakeUps {
    private static final long POLL_NANOS = 100_000_000;
    /** After this time the journal reports the actor again if it is still due. */
    private static final long RETENTION_NANOS = TimeUnit.MILLISECONDS.toNanos(WakeUpPoller.REPEAT_MILLIS);
    /** Actors beyond this limit are tried once, and then wait for the journal to report them again. */
    private static final int MAX_PENDING = 10_000;

    private static final long NO_OWNER = 0;

    private final Function<ShardedName, HostingStrategy> strategies;
    private final LongPredicate isLive;
    private final Predicate<String> isPostponed;

    private final Loop loop;
    private final Map<String, WakeUp> pending = new LinkedHashMap<>();
    private boolean isPollScheduled;
    private volatile BiConsumer<String, String> onRefused = (key, reason) -> {};

    /**
     * Creates an empty set of wake-ups.
     *
     * @param isLive whether the node with a storage ID is alive
     * @param isPostponed whether an actor is known not to have been spawned by its parent
     */
    public PendingWakeUps(
            Function<ShardedName, HostingStrategy> strategies,
            LongPredicate isLive,
            Predicate<String> isPostponed,
            Loop loop) {
        this.isPostponed = isPostponed;
        this.strategies = strategies;
        this.isLive = isLive;
        this.loop = loop;
    }

    /** Sets the listener that receives the key of a due actor that can't be created, and the reason. */
    void onRefused(BiConsumer<String, String> listener) {
        onRefused = listener;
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
        schedulePoll();
    }

    /** Cancels the wake-up of an actor whose state has changed. The journal reports it again if it is still due. */
    void remove(String key) {
        pending.remove(key);
    }

    private void schedulePoll() {
        if (!isPollScheduled && !pending.isEmpty()) {
            isPollScheduled = true;
            loop.schedule(POLL_NANOS, this::poll);
        }
    }

    private void poll() {
        isPollScheduled = false;
        long now = loop.nanoTime();
        pending.values().removeIf(each -> now - each.dueNanos > RETENTION_NANOS);
        pending.values().stream().filter(WakeUp::shouldRetry).toList().forEach(WakeUp::attempt);
        schedulePoll();
    }

    private final class WakeUp {
        private final String key;
        /** The top-level ancestor, which is the actor that a node activates. */
        private final ShardedName root;

        private final long dueNanos = loop.nanoTime();
        private boolean inProgress;
        /** The storage ID of the owner that the last attempt was redirected to. */
        private long owner = NO_OWNER;

        WakeUp(String key) {
            this.key = key;
            root = ShardedName.parse(ShardedName.rootOf(key));
        }

        boolean shouldRetry() {
            return !inProgress
                    && (owner == NO_OWNER
                            || !isLive.test(owner)
                            || strategies.apply(root).isLocal(root.shard()));
        }

        void attempt() {
            inProgress = true;
            strategies.apply(root).activate(root, ActivationRequest.existing(root.key(), null), this::onOutcome);
        }

        private void onOutcome(Outcome outcome) {
            inProgress = false;
            switch (outcome) {
                case Outcome.Running(var cell) -> {
                    pending.remove(key, this);
                    cell.checkReminders(pathBelowRoot());
                }
                case Outcome.Refused(var reason) -> {
                    pending.remove(key, this);
                    if (reason.get() instanceof UnknownTypeException e) {
                        onRefused.accept(key, String.valueOf(e.getMessage()));
                    }
                }
                case Outcome.RetryLater _ -> owner = NO_OWNER;
                case Outcome.Redirect(long storageId) -> owner = storageId;
            }
        }

        private List<String> pathBelowRoot() {
            int length = root.key().length();
            return key.length() == length
                    ? List.of()
                    : List.of(key.substring(length + 1).split("/", -1));
        }
    }
}
