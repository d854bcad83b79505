package dev.casty.cluster.node;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.replicated.coordination.ConfiguredFounders;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Uses the seeds as founders when the configuration names none. They bootstrap only on demand: when this node spawns a
 * replicated actor, or when another node that has done so contacts it.
 *
 * <p>One seed is not enough. Its name may resolve to several nodes, each of which would consider itself the only
 * founder. Two clusters with one founder each could also meet later, and there would be two majorities.
 *
 * <p>Thread-safe.
 */
final class DefaultFounders {
    static final int MIN_SEEDS = 2;

    private final List<NodeAddress> addresses;
    private final boolean hasJournal;
    private final ClusterNode node;
    private final Executor blockingExecutor;
    private final AtomicBoolean started = new AtomicBoolean();

    DefaultFounders(ClusterConfig config, ClusterNode node, Executor blockingExecutor) {
        addresses = config.founders().isEmpty() ? of(config) : List.of();
        hasJournal = config.journal() != null;
        this.node = node;
        this.blockingExecutor = blockingExecutor;
    }

    /** Returns the configured founders, or the seeds if there are none. */
    static List<NodeAddress> of(ClusterConfig config) {
        return config.founders().isEmpty()
                ? config.seeds().stream()
                        .distinct()
                        .limit(ClusterConfig.MAX_FOUNDERS)
                        .toList()
                : config.founders();
    }

    /** Returns whether this node would be a founder, but has no journal to keep its promises across a restart. */
    boolean lacksJournal() {
        return addresses.size() >= MIN_SEEDS && !hasJournal && node.seeds().isSeed();
    }

    /** Starts the bootstrap unless it has started. Returns false if the seeds can't act as founders. */
    boolean bootstrap() {
        if (addresses.size() < MIN_SEEDS || lacksJournal()) {
            return false;
        }
        if (started.compareAndSet(false, true)) {
            blockingExecutor.execute(() -> node.replicas().bootstrap(new ConfiguredFounders(addresses, false)));
        }
        return true;
    }
}
