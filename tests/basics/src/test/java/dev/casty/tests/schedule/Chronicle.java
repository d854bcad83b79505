package dev.casty.tests.schedule;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.schedule.Schedule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Stores the times of its two schedules, which differ only in whether they catch up. */
@Actor(methods = true)
@Durable
@Keyed("chronicle")
final class Chronicle {
    static final String ALL = "all-times";
    static final String LATEST = "latest-time";

    record Times(List<Instant> all, List<Instant> latest) {}

    List<Instant> all = new ArrayList<>();
    List<Instant> latest = new ArrayList<>();

    @On
    @Schedule(name = ALL, cron = "* * * * *", zone = "UTC", catchUp = true)
    void recordAll(Instant time) {
        all.add(time);
    }

    @On
    @Schedule(name = LATEST, cron = "* * * * *", zone = "UTC")
    void recordLatest(Instant time) {
        latest.add(time);
    }

    @On
    Times times() {
        return new Times(List.copyOf(all), List.copyOf(latest));
    }
}
