package dev.casty.postgres;

import dev.casty.postgres.FreezeScript.Step;
import dev.casty.postgres.Freezer.Fault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Discovers and runs the points of a {@link FreezeScript}. A run mostly waits, so several pairs of processes run at once. */
final class FreezeSweep implements AutoCloseable {
    private final Supplier<FreezeScript> scripts;
    private final int pairs;
    private final FreezeScript outline;
    private final Queue<FreezeScript> unused = new ConcurrentLinkedQueue<>();

    FreezeSweep(Supplier<FreezeScript> scripts, int pairs) {
        this.scripts = scripts;
        this.pairs = pairs;
        outline = scripts.get();
    }

    List<String> steps() {
        return outline.steps().stream().map(Step::name).toList();
    }

    /** Runs the steps without a freeze, and returns the points of their statements. */
    List<FreezePoint> discover(Collection<String> names) {
        var steps = outline.steps().stream()
                .filter(each -> each.isIdle() || names.contains(each.name()))
                .toList();
        Map<String, Set<String>> sent = new ConcurrentHashMap<>();
        forEach(steps.stream().map(Step::name).toList(), (script, step) -> sent.put(step, script.discover(step)));
        var periodic = steps.stream()
                .filter(Step::isIdle)
                .flatMap(each -> sent.get(each.name()).stream())
                .toList();
        var points = new ArrayList<FreezePoint>();
        for (var step : steps) {
            sent.get(step.name()).stream()
                    .filter(each -> step.isIdle() || !periodic.contains(each))
                    .sorted()
                    .forEach(each -> points.addAll(pointsAt(step.name(), each)));
        }
        return points;
    }

    private List<FreezePoint> pointsAt(String step, String statement) {
        var points = new ArrayList<FreezePoint>();
        for (var fault : Fault.values()) {
            outline.offers().forEach(offer -> points.add(new FreezePoint(step, statement, fault, offer)));
        }
        return points;
    }

    /** Runs the points, checks the database afterward, and returns the points whose statement was not sent again. */
    List<FreezePoint> run(List<FreezePoint> points) {
        var missed = new ConcurrentLinkedQueue<FreezePoint>();
        forEach(points, (script, point) -> {
            boolean isReached = script.run(point);
            System.out.println((isReached ? "passed " : "not reached ") + point);
            if (!isReached) {
                missed.add(point);
            }
        });
        try (var threads = Executors.newFixedThreadPool(pairs)) {
            unused.stream()
                    .map(each -> CompletableFuture.runAsync(each::audit, threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return List.copyOf(missed);
    }

    /** Continues after a failure with a new pair, so that one sweep shows all failing points. */
    private <T> void forEach(List<T> items, BiConsumer<FreezeScript, T> work) {
        var failures = new ConcurrentLinkedQueue<AssertionError>();
        try (var threads = Executors.newFixedThreadPool(pairs)) {
            for (var each : items) {
                threads.execute(() -> {
                    var script = Objects.requireNonNullElseGet(unused.poll(), scripts);
                    try {
                        work.accept(script, each);
                        unused.add(script);
                    } catch (RuntimeException | Error e) {
                        System.out.println("failed " + each + ": " + e);
                        failures.add(new AssertionError(each + ": " + e, e));
                        script.close();
                    }
                });
            }
        }
        if (!failures.isEmpty()) {
            var all = new AssertionError(failures.size() + " of " + items.size() + " runs failed", failures.remove());
            failures.forEach(all::addSuppressed);
            throw all;
        }
    }

    @Override
    public void close() {
        unused.forEach(FreezeScript::close);
    }
}
