// expect: CASTY-0782 | void unkeyed( | must be @Keyed without key parts
// expect: CASTY-0782 | void perCustomer( | must be @Keyed without key parts | Cron.next
// expect: CASTY-0782 | void date( | can't create the message | use a record with no component
// expect: CASTY-0782 | void range( | can't create the message
// expect: CASTY-0782 | void instant( | can't create the message
// expect: CASTY-0782 | void any( | can't create the message
// expect: CASTY-0782 | void inBehavior( | it is in a behavior
// expect: CASTY-0782 | void count( | let the operation take no argument, or one Instant
// expect: CASTY-0782 | InputStream open( | is not serializable
// expect: CASTY-0782 | void spaced( | its name is "night shift"
package bad;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.schedule.Schedule;
import java.io.InputStream;
import java.time.Instant;
import java.time.LocalDate;

final class ScheduleHandlers {
    record Run() {}

    @Actor
    static final class Unkeyed {
        @On
        @Schedule(name = "unkeyed", cron = "@daily", zone = "UTC")
        void unkeyed(Run run) {}
    }

    @Actor
    @Keyed("schedule-per-customer")
    static final class PerCustomer {
        PerCustomer(String customer) {}

        @On
        @Schedule(name = "per-customer", cron = "@daily", zone = "UTC")
        void perCustomer(Run run) {}
    }

    @Actor
    @Keyed("schedule-records")
    static final class Records {
        record OnDate(LocalDate date) {}

        record Range(Instant from, Instant to) {}

        sealed interface Job {}

        record Backup() implements Job {}

        record Purge() implements Job {}

        @On
        @Schedule(name = "date", cron = "@daily", zone = "UTC")
        void date(OnDate run) {}

        @On
        @Schedule(name = "range", cron = "@daily", zone = "UTC")
        void range(Range run) {}

        @On
        @Schedule(name = "instant", cron = "@daily", zone = "UTC")
        void instant(Instant time) {}

        @On
        @Schedule(name = "any", cron = "@daily", zone = "UTC")
        void any(Job job) {}
    }

    @Actor
    @Keyed("schedule-modal")
    static final class Modal {
        @On
        void run(Run run) {}

        static final class Paused implements Behavior {
            @On
            @Schedule(name = "in-behavior", cron = "@daily", zone = "UTC")
            void inBehavior(Run run) {}
        }
    }

    @Actor(methods = true)
    @Keyed("schedule-operations")
    static final class Operations {
        @On
        @Schedule(name = "count", cron = "@daily", zone = "UTC")
        void count(int limit) {}

        @On
        @Schedule(name = "open", cron = "@daily", zone = "UTC")
        InputStream open() {
            return InputStream.nullInputStream();
        }

        @On
        @Schedule(name = "night shift", cron = "@daily", zone = "UTC")
        void spaced() {}
    }
}
