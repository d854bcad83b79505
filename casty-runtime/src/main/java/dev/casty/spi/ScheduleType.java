package dev.casty.spi;

import dev.casty.schedule.Cron;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Function;

/**
 * The generated descriptor of a {@code @Schedule} annotation.
 *
 * @param message creates the handler's message for a scheduled time
 * @since 0.1.0
 */
public record ScheduleType(String name, Cron cron, boolean catchUp, Function<Instant, Object> message) {
    /** Creates a descriptor from the annotation's values, which the compiler has checked. */
    public static ScheduleType of(
            String name, String cron, String zone, boolean catchUp, Function<Instant, Object> message) {
        return new ScheduleType(name, Cron.parse(cron, ZoneId.of(zone)), catchUp, message);
    }
}
