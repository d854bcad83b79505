// expect: CASTY-0784 | "two words" | its name is "two words"
// expect: CASTY-0784 | "empty" | its size is 0
// expect: CASTY-0784 | "negative" | its queue -1
// expect: CASTY-0784 | "durable" | must not be @Durable | @Limit
// expect: CASTY-0784 | "keyed" | must not be @Keyed
// expect: CASTY-0784 | "placed" | must not have a role
// expect: CASTY-0784 | "modal" | must not have behaviors
// expect: CASTY-0784 | "configured" | must not take constructor arguments | @Provided
package bad;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;

final class PoolClasses {
    record Job() {}

    @Actor
    @Pool(name = "two words", size = 2)
    static final class Spaced {
        @On
        void work(Job job) {}
    }

    @Actor
    @Pool(name = "empty", size = 0)
    static final class Empty {
        @On
        void work(Job job) {}
    }

    @Actor
    @Pool(name = "negative", size = 1, queue = -1)
    static final class Negative {
        @On
        void work(Job job) {}
    }

    @Actor
    @Durable
    @Pool(name = "durable", size = 2)
    static final class Stored {
        @On
        void work(Job job) {}
    }

    @Actor
    @Keyed("pool-with-key")
    @Pool(name = "keyed", size = 2)
    static final class WithKey {
        @On
        void work(Job job) {}
    }

    @Actor(role = "gpu")
    @Pool(name = "placed", size = 2)
    static final class Placed {
        @On
        void work(Job job) {}
    }

    @Actor
    @Pool(name = "modal", size = 2)
    static final class Modal {
        @On
        void work(Job job) {}

        static final class Paused implements Behavior {
            @On
            void work(Job job) {}
        }
    }

    @Actor(methods = true)
    @Pool(name = "configured", size = 2)
    static final class Configured {
        Configured(int width) {}

        @On
        void work() {}
    }

    // The errors cause no others where the pools are used.
    static void use(dev.casty.ActorSystem system) {
        PoolClasses_StoredPool.of(system).send(new Job());
        PoolClasses_ConfiguredPool.of(system).work();
    }
}
