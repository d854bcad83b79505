package dev.casty.micrometer;

import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Binds the metrics of an actor system or cluster node to a Micrometer registry.
 *
 * <pre>{@code
 * new CastyMetrics(system).bindTo(registry);
 * }</pre>
 *
 * <p>Meters are tagged by actor class and message class, never by actor name. Every meter also has a {@code system} tag
 * with the system's name or the node's address.
 *
 * <p>Timers record up to 10,000 messages a second per actor class, and sample beyond that rate. Message counts are
 * exact.
 *
 * <p>This class is thread-safe.
 *
 * @since 0.1.0
 */
public final class CastyMetrics implements MeterBinder, AutoCloseable {
    private final ActorSystem system;
    private final List<Binding> bindings = new ArrayList<>();

    private record Binding(Cancellable registration, PolledMeters figures) {}

    /** Creates a binder for the given system. Nothing is measured until {@link #bindTo} is called. */
    public CastyMetrics(ActorSystem system) {
        this.system = Objects.requireNonNull(system, "system");
    }

    @Override
    public synchronized void bindTo(MeterRegistry registry) {
        var tags = Tags.of("system", system.name());
        var figures = new PolledMeters(system, registry, tags);
        var registration = system.listen(new EventMeters(registry, tags));
        figures.start();
        bindings.add(new Binding(registration, figures));
    }

    /**
     * Stops measuring, in all registries to which this instance was bound. Meters that record events stay registered
     * with their last values. Meters that poll the system, such as the gauges, are removed.
     */
    @Override
    public synchronized void close() {
        for (var each : bindings) {
            each.registration().cancel();
            each.figures().close();
        }
        bindings.clear();
    }
}
