// expect: CASTY-0783 | void spring() | five fields | write "30 2 * * MON-FRI"
// expect: CASTY-0783 | void quartz() | "15 10 * * 2" if it comes from Spring, or "15 10 * * 1" if it comes from Quartz
// expect: CASTY-0783 | void quartzWithYear() | no seconds or years, so write "0 12 * * 5L"
// expect: CASTY-0783 | void tooShort() | but has 4
// expect: CASTY-0783 | void outOfRange() | the hour must be between 0 and 23, but was "24"
// expect: CASTY-0783 | void bothDays() | restricts both the day of the month and the day of the week
// expect: CASTY-0783 | void noDate() | no date matches it
// expect: CASTY-0783 | void unknownZone() | there is no time zone "Europe/Atlantis"
// expect: CASTY-0783 | void emptyZone() | there is no time zone ""
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.schedule.Schedule;

@Actor(methods = true)
@Keyed("schedule-times")
final class ScheduleTimes {
    @On
    @Schedule(name = "spring", cron = "0 30 2 * * MON-FRI", zone = "UTC")
    void spring() {}

    @On
    @Schedule(name = "quartz", cron = "0 15 10 ? * 2", zone = "UTC")
    void quartz() {}

    @On
    @Schedule(name = "quartzWithYear", cron = "0 0 12 ? * 6L 2027", zone = "UTC")
    void quartzWithYear() {}

    @On
    @Schedule(name = "tooShort", cron = "30 2 * *", zone = "UTC")
    void tooShort() {}

    @On
    @Schedule(name = "outOfRange", cron = "0 24 * * *", zone = "UTC")
    void outOfRange() {}

    @On
    @Schedule(name = "bothDays", cron = "0 0 1 * MON", zone = "UTC")
    void bothDays() {}

    @On
    @Schedule(name = "noDate", cron = "0 0 30 FEB *", zone = "UTC")
    void noDate() {}

    @On
    @Schedule(name = "unknownZone", cron = "@daily", zone = "Europe/Atlantis")
    void unknownZone() {}

    @On
    @Schedule(name = "emptyZone", cron = "@daily", zone = "")
    void emptyZone() {}

    @On
    @Schedule(name = "valid", cron = "30 2 * * mon-fri", zone = "Europe/Berlin")
    void valid() {}
}
