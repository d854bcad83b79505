package dev.casty.cluster.wakeup;

import dev.casty.cluster.hosting.CoordinatedHosting;
import dev.casty.cluster.ownership.ShardOwner;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.time.IdleBackoff;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps cluster singletons running even if they receive no messages. Each node that has access to a singleton's state
 * periodically checks that the singleton's shard has an owner, and takes the shard if it is next in line.
 * The owner activates the singletons that are not running. Confined to the event loop.
 */
public final class SingletonMonitor {
    /** Most applications have no singleton, and looking for one in a shared journal is a query. */
    private static final int QUIET_FACTOR = 5;

    private final Loop loop;
    private final CoordinatedHosting coordinated;
    private final BooleanSupplier closing;
    private final Consumer<Consumer<Shard>> findShards;
    private @Nullable IdleBackoff quiet;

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
        var period = Duration.ofNanos(periodNanos);
        var backoff = new IdleBackoff(period, period.multipliedBy(QUIET_FACTOR), loop::nanoTime);
        quiet = backoff;
        checkPeriodically(backoff);
    }

    private void checkPeriodically(IdleBackoff backoff) {
        if (!closing.getAsBoolean()) {
            checkAll();
            loop.schedule(backoff.pauseNanos(), () -> checkPeriodically(backoff));
        }
    }

    public void checkAll() {
        findShards.accept(this::check);
    }

    /** Finds the shard's owner, and activates its singletons if that is this node. */
    public void check(Shard shard) {
        if (quiet != null) {
            quiet.reset();
        }
        var owners = coordinated.owners();
        if (owners == null || owners.isHeld()) {
            return;
        }
        owners.find(shard, owner -> {
            if (owner instanceof ShardOwner.Local(var here)) {
                here.findKeys(keys -> keys.stream()
                        .filter(SingletonMonitor::isTopLevel)
                        .forEach(key -> coordinated.activate(here, key)));
            }
        });
    }

    private static boolean isTopLevel(String key) {
        return !ShardedName.parse(key).isChild();
    }
}
