package dev.casty.micrometer;

import dev.casty.ActorSystem;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Exposes {@link ActorSystem#figures()} as Micrometer gauges and function counters. All meters of a scrape share one
 * cached snapshot. Each refresh registers meters for new figures, such as those of a new actor class, and removes the
 * meters whose figures have disappeared.
 */
final class PolledMeters implements AutoCloseable {
    private static final long MIN_CACHE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A snapshot is cached for this multiple of the time it took, which bounds the cost with millions of actors. */
    private static final int CACHE_FACTOR = 50;

    private final ActorSystem system;
    private final MeterRegistry registry;
    private final Tags tags;
    private final ReentrantLock refreshLock = new ReentrantLock();
    private final Map<Key, Sample> samples = new ConcurrentHashMap<>();
    private volatile long nextRefreshNanos = System.nanoTime();

    private record Key(String measure, Map<String, String> tags) {}

    /** A meter and its latest value. */
    private static final class Sample {
        private volatile double value;
        private volatile @Nullable Meter meter;
    }

    PolledMeters(ActorSystem system, MeterRegistry registry, Tags tags) {
        this.system = system;
        this.registry = registry;
        this.tags = tags;
    }

    private double read(Sample sample) {
        if (System.nanoTime() - nextRefreshNanos >= 0) {
            refresh();
        }
        return sample.value;
    }

    /** Registers the initial meters. The first read takes a new snapshot. */
    void start() {
        refresh();
        nextRefreshNanos = System.nanoTime();
    }

    /** Takes a snapshot, unless another thread is already taking one. */
    private void refresh() {
        if (!refreshLock.tryLock()) {
            return;
        }
        try {
            long startNanos = System.nanoTime();
            var found = new HashMap<Key, Figure>();
            system.figures().forEach(each -> found.put(new Key(each.measure().name(), each.tags()), each));
            found.forEach(this::update);
            samples.keySet().stream()
                    .filter(each -> !found.containsKey(each))
                    .toList()
                    .forEach(this::remove);
            long endNanos = System.nanoTime();
            nextRefreshNanos = endNanos + Math.max(MIN_CACHE_NANOS, CACHE_FACTOR * (endNanos - startNanos));
        } finally {
            refreshLock.unlock();
        }
    }

    private void update(Key key, Figure figure) {
        var known = samples.get(key);
        if (known != null) {
            known.value = figure.value();
            return;
        }
        var sample = new Sample();
        sample.value = figure.value();
        samples.put(key, sample);
        sample.meter = register(figure.measure(), allTags(figure), sample);
    }

    private Tags allTags(Figure figure) {
        var all = tags;
        for (var each : figure.tags().entrySet()) {
            all = all.and(each.getKey(), each.getValue());
        }
        return all;
    }

    private Meter register(Measure measure, Tags all, Sample sample) {
        var unit = measure.unit().isEmpty() ? null : measure.unit();
        return measure.grows()
                ? FunctionCounter.builder(measure.name(), sample, this::read)
                        .baseUnit(unit)
                        .description(measure.description())
                        .tags(all)
                        .register(registry)
                : Gauge.builder(measure.name(), sample, this::read)
                        .baseUnit(unit)
                        .description(measure.description())
                        .tags(all)
                        .register(registry);
    }

    private void remove(Key key) {
        var removed = samples.remove(key);
        var meter = removed == null ? null : removed.meter;
        if (meter != null) {
            registry.remove(meter);
        }
    }

    @Override
    public void close() {
        refreshLock.lock();
        try {
            samples.keySet().forEach(this::remove);
            nextRefreshNanos = Long.MAX_VALUE;
        } finally {
            refreshLock.unlock();
        }
    }
}
