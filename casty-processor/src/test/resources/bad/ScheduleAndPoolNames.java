// expect: CASTY-0782 | void again( | First already has a schedule named twice
// expect: CASTY-0782 | void elsewhere( | First already has a schedule named twice
// expect: CASTY-0784 | size = 2 | Workers already has a pool named twice
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;
import dev.casty.schedule.Schedule;

final class ScheduleAndPoolNames {
    @Actor(methods = true)
    @Keyed("names-first")
    static final class First {
        @On
        @Schedule(name = "twice", cron = "@daily", zone = "UTC")
        void run() {}

        @On
        @Schedule(name = "twice", cron = "@daily", zone = "UTC")
        void again() {}
    }

    @Actor(methods = true)
    @Keyed("names-second")
    static final class Second {
        @On
        @Schedule(name = "twice", cron = "@daily", zone = "UTC")
        void elsewhere() {}
    }

    // A pool may have the name of a schedule.
    @Actor(methods = true)
    @Pool(name = "twice", size = 1)
    static final class Workers {
        @On
        void work() {}
    }

    @Actor(methods = true)
    @Pool(name = "twice", size = 2)
    static final class MoreWorkers {
        @On
        void work() {}
    }
}
