package dev.casty.cluster.wakeup;

import dev.casty.cluster.hosting.CoordinatedHosting;
import dev.casty.cluster.ownership.ShardOwner;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardPrimary;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps cluster singletons running even if they receive no messages. Each node that has access to a singleton's state
 * periodically checks that the singleton's shard has an owner, and takes the shard if it is next in line.
 * The owner activates the singletons that are not running. Confined to the event loop.
 */
public final class SingletonMonitor {
    private static final int CHECKS_PER_EMPTY_SCAN = 5;

    private final Loop loop;
    private final CoordinatedHosting coordinated;
    private final BooleanSupplier closing;
    private final Consumer<Consumer<Shard>> findShards;

    /** The primary whose last scan found no singleton, or null. */
    private @Nullable ShardPrimary emptyPrimary;

    private int checksWhileEmpty;

    /**
     * Creates a monitor that has not started.
     *
     * @param findShards reports on the loop each shard that has singletons
     */
    public SingletonMonitor(
            Loop loop, CoordinatedHosting coordinated, Consumer<Consumer<Shard>> findShards, BooleanSupplier closing) {
        this.loop = loop;
        this.coordinated = coordinated;
        this.findShards = findShards;
        this.closing = closing;
    }
    /** Starts the periodic check. */
    public void start(long periodNanos) {
        if (!closing.getAsBoolean()) {
            checkAll();
            loop.schedule(periodNanos, () -> start(periodNanos));
        }
    }

    public void checkAll() {
        findShards.accept(this::check);
    }

    /** Finds the shard's owner, and activates its singletons if that is this node. */
    public void check(Shard shard) {
        var owners = coordinated.owners();
        if (owners == null || owners.isHeld()) {
            return;
        }
        owners.find(shard, owner -> {
            if (owner instanceof ShardOwner.Local(var here) && !skipsScan(here)) {
                here.findKeys(keys -> {
                    emptyPrimary = keys.isEmpty() && shard.isShared() ? here : null;
                    keys.stream().filter(SingletonMonitor::isTopLevel).forEach(key -> coordinated.activate(here, key));
                });
            }
        });
    }

    /** Most applications have no singleton, and a scan of a shared journal is a query. A spawn starts one without a scan. */
    private boolean skipsScan(ShardPrimary primary) {
        return primary == emptyPrimary && ++checksWhileEmpty % CHECKS_PER_EMPTY_SCAN != 0;
    }

    private static boolean isTopLevel(String key) {
        return !ShardedName.parse(key).isChild();
    }
}
