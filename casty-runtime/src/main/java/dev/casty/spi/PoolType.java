package dev.casty.spi;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The generated descriptor of a {@code @Pool} class, which implements the generated method {@code of}.
 *
 * @param worker returns the spec of a worker
 * @param factory creates the generated class for a target
 * @param <P> the generated class
 * @since 0.1.0
 */
public record PoolType<P>(
        String name,
        int size,
        int queue,
        Class<P> poolClass,
        Supplier<ActorSpec<?>> worker,
        Function<Target, P> factory) {
    /** Implements {@code of}. A system that knows nothing of pools, such as a test double, spawns one actor instead. */
    public P of(ActorSystem system) {
        return factory.apply(
                Objects.requireNonNull(system, "system") instanceof PoolSystem pools
                        ? pools.poolTarget(this)
                        : GeneratedRef.of(system.actor("pool:" + name, worker.get()))
                                .target());
    }
}
