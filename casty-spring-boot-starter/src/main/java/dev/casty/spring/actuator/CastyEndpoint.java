package dev.casty.spring.actuator;

import dev.casty.ActorSystem;
import dev.casty.inspect.ClusterReport;
import dev.casty.inspect.RunningHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/** The actuator endpoint {@code /actuator/casty}, which summarizes the system without exposing state or messages. */
@Endpoint(id = "casty")
public final class CastyEndpoint {
    /** Handlers that have run for this long are reported. */
    private static final Duration LONG_HANDLER_THRESHOLD = Duration.ofSeconds(1);

    private final ActorSystem system;

    public CastyEndpoint(ActorSystem system) {
        this.system = system;
    }

    /**
     * A snapshot of the system.
     *
     * @param actors the number of actors of each class
     * @param longHandlers the handlers that have run for over a second, longest first
     * @param cluster null if the system is not part of a cluster
     */
    record Report(
            String name,
            boolean ready,
            Map<String, Long> actors,
            List<RunningHandler> longHandlers,
            @Nullable ClusterReport cluster) {}

    @ReadOperation
    Report report() {
        var inspector = system.inspector();
        var actors = new TreeMap<String, Long>();
        inspector.system().classes().forEach(each -> actors.merge(each.name(), each.actors(), Long::sum));
        var handlers = inspector.handlers().stream()
                .filter(each -> each.time().compareTo(LONG_HANDLER_THRESHOLD) >= 0)
                .toList();
        return new Report(
                system.name(),
                system.health().ready(),
                actors,
                handlers,
                inspector.cluster().join().orElse(null));
    }
}
