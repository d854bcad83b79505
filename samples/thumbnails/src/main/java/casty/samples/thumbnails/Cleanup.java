package casty.samples.thumbnails;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;

/** Removes old thumbnails every night. It has no fields, but is durable so that it can make deliveries. */
// region cleanup
@Actor(methods = true)
@Durable
@Keyed("cleanup")
final class Cleanup {
    @On
    @Schedule(name = "cleanup", cron = "30 2 * * *", zone = "Europe/Berlin")
    void run(Instant time, CleanupContext ctx) {
        var limit = time.minus(Duration.ofDays(30));
        AlbumRef.all(ctx.system()).forEach(album -> ctx.deliverTo(album).send().removeOlderThan(limit));
    }
}
// endregion cleanup
