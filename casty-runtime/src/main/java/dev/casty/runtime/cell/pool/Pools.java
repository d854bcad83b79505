package dev.casty.runtime.cell.pool;

import dev.casty.ActorSpec;
import dev.casty.pool.PoolStatus;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.Environment;
import dev.casty.spi.ActorType;
import dev.casty.spi.PoolType;
import dev.casty.spi.Target;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The pools of one system, each of which is created on first use. Thread-safe. */
public final class Pools {
    private static final Measure BUSY =
            Measure.level("casty.pool.busy", "actors", "Workers of a pool that have a message.");
    private static final Measure QUEUED =
            Measure.level("casty.pool.queued", "messages", "Messages that wait for a worker of a pool.");

    private final Environment environment;
    private final Function<ActorSpec<?>, Cell> spawner;
    private final Map<String, Integer> sizes = new ConcurrentHashMap<>();
    private final Map<String, ActorPool> byName = new ConcurrentSkipListMap<>();

    public Pools(Environment environment, Function<ActorSpec<?>, Cell> spawner) {
        this.environment = environment;
        this.spawner = spawner;
    }

    /** Replaces a pool's size from now on, and warns if none of the application's types has such a pool. */
    public void override(String name, int size, Collection<ActorType<?, ?>> types) {
        sizes.put(name, size);
        var declared = types.stream()
                .flatMap(each -> Stream.ofNullable(each.pool()))
                .map(PoolType::name)
                .sorted()
                .toList();
        if (!declared.contains(name)) {
            environment
                    .eventBus()
                    .warn(
                            Pools.class,
                            "The size of the pool " + name
                                    + " is configured, but no @Pool has that name. The pools are " + declared);
        }
    }

    public Target target(PoolType<?> type) {
        var name = type.name();
        var pool = byName.computeIfAbsent(
                name, _ -> new ActorPool(type, () -> sizes.getOrDefault(name, type.size()), environment, spawner));
        if (pool.workerType().pool() != type) {
            throw new IllegalStateException("two pools are named " + name + ", those of "
                    + pool.workerType().actorClass().getName() + " and "
                    + type.worker().get().type().actorClass().getName() + ": rename one of them");
        }
        return pool;
    }

    /** Whether any job is queued or running. */
    public boolean haveJobs() {
        return byName.values().stream().anyMatch(ActorPool::hasJobs);
    }

    public List<PoolStatus> status() {
        return byName.values().stream().map(ActorPool::status).toList();
    }

    public List<Figure> figures() {
        return status().stream()
                .flatMap(each -> Stream.of(
                        BUSY.of("pool", each.name(), each.busy()), QUEUED.of("pool", each.name(), each.queued())))
                .toList();
    }

    public void close() {
        byName.values().forEach(ActorPool::close);
    }
}
