// expect: CASTY-0201 | workers | PoolInState_WorkersPool
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;

final class PoolInState {
    record Job() {}

    @Actor
    @Pool(name = "in-state", size = 2)
    static final class Workers {
        @On
        void work(Job job) {}
    }

    @Actor
    @Durable
    static final class Holder {
        PoolInState_WorkersPool workers;

        @On
        void work(Job job) {}
    }
}
