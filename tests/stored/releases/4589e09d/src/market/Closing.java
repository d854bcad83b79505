package market;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.schedule.Schedule;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** A yearly job that catches up. While the data is written, its run of 2020 fails. */
@Actor(methods = true)
@Durable
@Keyed("closing")
final class Closing {
    private final World world;
    List<Integer> years = new ArrayList<>();

    Closing(@Provided World world) {
        this.world = world;
    }

    @On
    @Schedule(name = "closing", cron = "@yearly", zone = "UTC", catchUp = true)
    void run(Instant time, ClosingContext ctx) {
        int year = time.atOffset(ZoneOffset.UTC).getYear();
        if (year == 2020) {
            world.fail("run", ctx.deliveryId().orElseThrow());
        }
        years.add(year);
    }

    @On
    List<Integer> years() {
        return List.copyOf(years);
    }
}
