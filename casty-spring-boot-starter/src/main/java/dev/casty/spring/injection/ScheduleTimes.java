package dev.casty.spring.injection;

import dev.casty.schedule.Cron;
import dev.casty.spi.ScheduleType;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Combines the properties of a schedule with the values of its annotation. */
public final class ScheduleTimes {
    /** The value with which Spring's own {@code @Scheduled} is disabled. */
    private static final String PAUSED = "-";

    private ScheduleTimes() {}

    /**
     * Returns the times of a schedule. An absent or empty value means that of the annotation.
     *
     * @throws IllegalArgumentException if the expression or the zone is invalid
     */
    public static Cron of(String name, @Nullable String cron, @Nullable String zone, @Nullable ClassLoader loader) {
        if (cron != null && cron.strip().equals(PAUSED)) {
            return Cron.NEVER;
        }
        var declared = ActorIndex.scheduled(loader).stream()
                .flatMap(each -> each.schedules().stream())
                .filter(each -> each.name().equals(name))
                .map(ScheduleType::cron)
                .findFirst();
        var expression = cron == null || cron.isBlank() ? declared.map(Cron::expression) : Optional.of(cron);
        var region = zone == null || zone.isBlank() ? declared.map(Cron::zone).orElse(ZoneOffset.UTC) : parse(zone);
        // The system warns of an override for an unknown name.
        return expression.map(each -> Cron.parse(each, region)).orElse(Cron.NEVER);
    }

    private static ZoneId parse(String zone) {
        try {
            return ZoneId.of(zone.strip());
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "there is no time zone \"" + zone + "\"; use an id such as Europe/Berlin", e);
        }
    }
}
