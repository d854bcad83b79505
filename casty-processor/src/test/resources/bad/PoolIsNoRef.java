// expect: javac | ctx.watch( | PoolIsNoRef_WorkersPool
// expect: javac | ctx.deliverTo( | PoolIsNoRef_WorkersPool
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;

final class PoolIsNoRef {
    record Job() {}

    @Actor
    @Pool(name = "no-ref", size = 2)
    static final class Workers {
        @On
        void work(Job job) {}
    }

    @Actor
    @Durable
    static final class Caller {
        @On
        void work(Job job, PoolIsNoRef_CallerContext ctx) {
            var pool = PoolIsNoRef_WorkersPool.of(ctx);
            pool.send(job);
            ctx.watch(pool);
            ctx.deliverTo(pool);
        }
    }
}
