// expect: CASTY-0406 | void forgotten( | @Schedule has no effect
// expect: CASTY-0406 | "plain" | @Pool
// expect: CASTY-0406 | @Subscribes( | @Subscribes
// expect: CASTY-0406 | "saga" | @Pool
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.pool.Pool;
import dev.casty.schedule.Schedule;
import dev.casty.topic.Subscribes;

final class HostingWithoutActor {
    record Job() {}

    @Actor
    @Keyed("hosting-nightly")
    static final class Nightly {
        @On
        void work(Job job) {}

        @Schedule(name = "forgotten", cron = "@daily", zone = "UTC")
        void forgotten(Job job) {}
    }

    @Pool(name = "plain", size = 2)
    static final class Workers {}

    @Subscribes(Nightly.class)
    static final class Chart {}

    @Saga
    @Keyed("hosting-order")
    @Pool(name = "saga", size = 2)
    abstract static class Order {
        Order(int id) {}

        @Start
        void begin(Job job) {}

        @Step(pointOfNoReturn = true)
        void ship() {}
    }
}
