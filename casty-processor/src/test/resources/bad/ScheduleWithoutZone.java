// expect: javac | @Schedule( | zone
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.schedule.Schedule;

@Actor(methods = true)
@Keyed("schedule-without-zone")
final class ScheduleWithoutZone {
    @On
    @Schedule(name = "zoneless", cron = "@daily")
    void run() {}
}
