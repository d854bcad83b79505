package dev.casty.spring.actuator;

import dev.casty.Health;
import java.util.List;
import java.util.Map;

/** The status and details of a health indicator, independent of the Spring Boot version. */
public record HealthReport(String status, Map<String, Object> details) {
    public static HealthReport readiness(Health health) {
        return of(health.ready() ? "UP" : health.live() ? "OUT_OF_SERVICE" : "DOWN", health.reasons());
    }

    /** Reports only problems that need a restart, so that an outage elsewhere doesn't get every instance restarted. */
    public static HealthReport liveness(Health health) {
        return of(
                health.live() ? "UP" : "DOWN",
                health.reasons().stream().filter(Health.Reason::lasting).toList());
    }

    private static HealthReport of(String status, List<Health.Reason> reasons) {
        var texts = reasons.stream().map(Object::toString).toList();
        return new HealthReport(status, texts.isEmpty() ? Map.of() : Map.of("reasons", texts));
    }
}
