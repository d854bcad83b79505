package ho;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.schedule.Schedule;
import java.time.Instant;

/** Schedules whose messages are records. */
@Actor
@Durable
@Keyed("billing")
final class Billing {
    record Run(Instant time) {}

    record Purge() {}

    int runs;

    @On
    @Schedule(name = "invoices", cron = "30 2 * * mon-fri", zone = "Europe/Berlin", catchUp = true)
    void run(Run run) {
        runs++;
    }

    @On
    @Schedule(name = "purge", cron = "@daily", zone = "UTC")
    int purge(Purge purge) {
        return runs;
    }
}
