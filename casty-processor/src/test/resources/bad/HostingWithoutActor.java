// expect: CASTY-0406 | "plain" | @Pool
// expect: CASTY-0406 | @Subscribes( | @Subscribes
// expect: CASTY-0406 | "projection" | @Pool
// expect: CASTY-0406 | void forgotten( | @Schedule has no effect
// expect: CASTY-0406 | void projected( | @Schedule has no effect
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Projection;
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

    @Actor
    @Durable
    @Keyed("hosting-source")
    @Emits(Job.class)
    @EventLog
    static final class Source {
        @On
        void work(Job job) {}
    }

    @Projection(value = "hosting", of = Source.class)
    @Pool(name = "projection", size = 2)
    static final class Totals {
        @On
        @Schedule(name = "projected", cron = "@daily", zone = "UTC")
        void projected(Job job) {}

        @OnRebuild
        void clear() {}
    }
}
