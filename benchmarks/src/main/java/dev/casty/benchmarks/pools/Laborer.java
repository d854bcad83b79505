package dev.casty.benchmarks.pools;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;

/** A worker of Casty's pool. */
@Actor
@Pool(name = "laborers", size = PoolKind.WORKERS)
final class Laborer {
    @On
    long run(Job job) {
        return job.run();
    }
}
