package market;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.schedule.Schedule;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** A yearly job that runs only the latest of its missed times. */
@Actor(methods = true)
@Durable
@Keyed("greeting")
final class Greeting {
    List<Integer> years = new ArrayList<>();

    @On
    @Schedule(name = "greeting", cron = "@yearly", zone = "UTC")
    void run(Instant time) {
        years.add(time.atOffset(ZoneOffset.UTC).getYear());
    }

    @On
    List<Integer> years() {
        return List.copyOf(years);
    }
}
