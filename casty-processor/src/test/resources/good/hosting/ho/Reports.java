package ho;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.schedule.Schedule;
import java.time.Clock;
import java.time.Instant;

/** Schedules whose messages are operations, in a class with a role. */
@Actor(methods = true, role = "batch")
@Keyed("reports")
final class Reports {
    Reports(@Provided Clock clock) {}

    @On
    @Schedule(name = "reports.monthly", cron = "0 6 L * *", zone = "Asia/Tokyo")
    void monthly(Instant due) {}

    @On
    @Schedule(name = "reports.weekly", cron = "0 6 * * 7", zone = "+02:00")
    void weekly() {}
}
