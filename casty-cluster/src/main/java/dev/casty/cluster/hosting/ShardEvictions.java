package dev.casty.cluster.hosting;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.time.ExponentialBackoff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Stops the actors of a shard gracefully before the shard moves to another node. An eviction has three stages:
 *
 * <pre>
 * WORKING     the actors run normally, until none has unfinished work that another node could not resume
 * FINISHING   new messages are held for the next owner while the actors finish the work they started since
 * STOPPING    the actors stop and forward their queued messages
 * </pre>
 *
 * <p>An actor that is always busy is interrupted after a timeout. Confined to the event loop.
 */
final class ShardEvictions {
    private static final long MIN_BACKOFF_MILLIS = 10;
    private static final long MAX_BACKOFF_MILLIS = 160;
    /** How many shards may be past WORKING at once, unless time runs out. This limits how many asks are held. */
    private static final int MAX_INTERRUPTED = 64;

    private final Loop loop;
    private final long workNanos;
    private final long finishNanos;
    private final Function<Shard, List<HostedActor>> actors;
    private final ToIntFunction<Shard> sizes;
    private final Map<Shard, Eviction> evictions = new HashMap<>();
    private final Map<Shard, Runnable> queuedStops = new HashMap<>();
    private final EvictionPacer pacer;
    private int interrupted;

    private enum Stage {
        WORKING,
        FINISHING,
        STOPPING
    }

    private final class Eviction {
        private final Shard shard;
        private final Runnable stop;
        private final Runnable evicted;
        private final ExponentialBackoff backoff = ExponentialBackoff.ofMillis(MIN_BACKOFF_MILLIS, MAX_BACKOFF_MILLIS);

        private Stage stage = Stage.WORKING;
        /** The actors that have yet to answer the current poll, or null between polls. */
        private @Nullable AtomicInteger polling;

        Eviction(Shard shard, Runnable stop, Runnable evicted) {
            this.shard = shard;
            this.stop = stop;
            this.evicted = evicted;
        }

        private boolean isCurrent() {
            return evictions.get(shard) == this;
        }

        /** Runs a step when the pacer admits it, unless the eviction has left WORKING by then. */
        private void paced(Runnable step) {
            pacer.submit(
                    sizes.applyAsInt(shard),
                    () -> {
                        if (isCurrent() && stage == Stage.WORKING) {
                            step.run();
                        }
                    },
                    this::remaining);
        }

        private int remaining() {
            if (!isCurrent() || (stage == Stage.WORKING && polling == null)) {
                return 0;
            } else if (stage == Stage.STOPPING) {
                return sizes.applyAsInt(shard);
            }
            // At least one, because the step lasts until the actors have stopped.
            return polling == null ? 1 : Math.max(1, polling.get());
        }

        /** Advances to the next stage once no actor has unfinished work. */
        private void poll() {
            poll(actors.apply(shard));
        }

        private void poll(List<HostedActor> all) {
            var polledStage = stage;
            var unanswered = new AtomicInteger(all.size());
            polling = unanswered;
            var foundWork = new AtomicBoolean();
            if (all.isEmpty()) {
                onPolled(polledStage, false);
                return;
            }
            all.forEach(each -> each.findUnfinishedWork(isWorking -> {
                if (isWorking) {
                    foundWork.set(true);
                }
                if (unanswered.decrementAndGet() == 0) {
                    loop.execute(() -> onPolled(polledStage, foundWork.get()));
                }
            }));
        }

        private void onPolled(Stage polledStage, boolean isWorking) {
            if (!isCurrent() || stage != polledStage) {
                return;
            }
            if (isWorking || (stage == Stage.WORKING && interrupted >= MAX_INTERRUPTED)) {
                polling = null;
                loop.schedule(backoff.nextNanos(), () -> {
                    if (polledStage == Stage.WORKING) {
                        paced(this::poll);
                    } else if (isCurrent() && stage == polledStage) {
                        poll();
                    }
                });
            } else if (stage == Stage.WORKING) {
                finish();
            } else {
                stop();
            }
        }

        private void finish() {
            if (isCurrent() && stage == Stage.WORKING) {
                stage = Stage.FINISHING;
                interrupted++;
                backoff.reset();
                var all = actors.apply(shard);
                all.forEach(HostedActor::beginRetirement);
                loop.schedule(finishNanos, this::stop);
                poll(all);
            }
        }

        private void stop() {
            if (isCurrent() && stage == Stage.FINISHING) {
                stage = Stage.STOPPING;
                if (sizes.applyAsInt(shard) == 0) {
                    evicted.run();
                } else {
                    stop.run();
                }
            }
        }
    }

    /**
     * Creates the evictions of one node.
     *
     * @param limitNanos the total time that actors have to finish their work
     * @param finishNanos the part of that time during which new messages may be held
     * @param actors returns the local actors of a shard
     * @param sizes returns their number
     */
    ShardEvictions(
            Loop loop,
            long limitNanos,
            long finishNanos,
            Function<Shard, List<HostedActor>> actors,
            ToIntFunction<Shard> sizes) {
        this.loop = loop;
        pacer = new EvictionPacer(loop);
        this.sizes = sizes;
        this.finishNanos = Math.min(finishNanos, limitNanos / 2);
        workNanos = limitNanos - this.finishNanos;
        this.actors = actors;
    }

    /** Starts an eviction, which calls {@code stop} to stop the shard's actors and {@code evicted} once they have. */
    void start(Shard shard, Runnable stop, Runnable evicted) {
        var eviction = new Eviction(shard, stop, evicted);
        evictions.put(shard, eviction);
        loop.schedule(workNanos, () -> eviction.paced(eviction::finish));
        eviction.paced(eviction::poll);
    }

    /** Stops the actors of a shard that this node has lost. Until then they can neither write nor reply. */
    void stopAfterLoss(Shard shard, Runnable stop) {
        var running = new ArrayList<>(actors.apply(shard));
        queuedStops.put(shard, stop);
        pacer.submit(running.size(), () -> runQueuedStop(shard), () -> {
            running.removeIf(HostedActor::isStopped);
            return running.size();
        });
    }

    /** Stops the actors of a lost shard now, if they are still waiting for the pacer. */
    void runQueuedStop(Shard shard) {
        var stop = queuedStops.remove(shard);
        if (stop != null) {
            stop.run();
        }
    }

    /** Returns whether the shard's actors must not be activated. */
    boolean blocksActivation(Shard shard) {
        var eviction = evictions.get(shard);
        return eviction != null && eviction.stage != Stage.WORKING;
    }

    /** Called after an actor has been removed from its shard. No actor can be added while the shard is stopping. */
    void onActorStopped(Shard shard) {
        var eviction = evictions.get(shard);
        if (eviction != null && eviction.stage == Stage.STOPPING && sizes.applyAsInt(shard) == 0) {
            eviction.evicted.run();
        }
    }

    /** Forgets an eviction when the shard's handover is over. */
    void end(Shard shard) {
        if (blocksActivation(shard)) {
            interrupted--;
        }
        evictions.remove(shard);
    }
}
