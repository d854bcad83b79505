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
final class FigureMeters implements AutoCloseable {
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A snapshot is cached for this multiple of the time it took, which bounds the cost with millions of actors. */
    private static final int SHARE = 50;

    private final ActorSystem system;
    private final MeterRegistry registry;
    private final Tags tags;
    private final ReentrantLock looking = new ReentrantLock();
    private final Map<Key, Cell> cells = new ConcurrentHashMap<>();
    private volatile long nextLook = System.nanoTime();

    private record Key(String measure, Map<String, String> tags) {}

    /** A meter and its latest value. */
    private static final class Cell {
        private volatile double value;
        private volatile @Nullable Meter meter;
    }

    FigureMeters(ActorSystem system, MeterRegistry registry, Tags tags) {
        this.system = system;
        this.registry = registry;
        this.tags = tags;
    }

    private double read(Cell cell) {
        if (System.nanoTime() - nextLook >= 0) {
            refresh();
        }
        return cell.value;
    }

    /** Registers the initial meters. The first read takes a new snapshot. */
    void begin() {
        refresh();
        nextLook = System.nanoTime();
    }

    /** Takes a snapshot, unless another thread is already taking one. */
    private void refresh() {
        if (!looking.tryLock()) {
            return;
        }
        try {
            long begun = System.nanoTime();
            var found = new HashMap<Key, Figure>();
            system.figures().forEach(each -> found.put(new Key(each.measure().name(), each.tags()), each));
            found.forEach(this::note);
            cells.keySet().stream()
                    .filter(each -> !found.containsKey(each))
                    .toList()
                    .forEach(this::remove);
            long ended = System.nanoTime();
            nextLook = ended + Math.max(FRESH_NANOS, SHARE * (ended - begun));
        } finally {
            looking.unlock();
        }
    }

    private void note(Key key, Figure figure) {
        var known = cells.get(key);
        if (known != null) {
            known.value = figure.value();
            return;
        }
        var cell = new Cell();
        cell.value = figure.value();
        cells.put(key, cell);
        cell.meter = register(figure.measure(), allTags(figure), cell);
    }

    private Tags allTags(Figure figure) {
        var all = tags;
        for (var each : figure.tags().entrySet()) {
            all = all.and(each.getKey(), each.getValue());
        }
        return all;
    }

    private Meter register(Measure measure, Tags all, Cell cell) {
        var unit = measure.unit().isEmpty() ? null : measure.unit();
        return measure.grows()
                ? FunctionCounter.builder(measure.name(), cell, this::read)
                        .baseUnit(unit)
                        .description(measure.description())
                        .tags(all)
                        .register(registry)
                : Gauge.builder(measure.name(), cell, this::read)
                        .baseUnit(unit)
                        .description(measure.description())
                        .tags(all)
                        .register(registry);
    }

    private void remove(Key key) {
        var gone = cells.remove(key);
        var meter = gone == null ? null : gone.meter;
        if (meter != null) {
            registry.remove(meter);
        }
    }

    @Override
    public void close() {
        looking.lock();
        try {
            cells.keySet().forEach(this::remove);
            nextLook = Long.MAX_VALUE;
        } finally {
            looking.unlock();
        }
    }
}
