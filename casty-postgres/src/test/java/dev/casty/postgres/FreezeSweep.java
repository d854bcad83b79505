package dev.casty.postgres;

import static java.util.stream.Collectors.joining;

import dev.casty.postgres.FreezeScript.Step;
import dev.casty.postgres.Freezer.Fault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
        forEach(
                steps.stream().map(Step::name).toList(),
                step -> "the discovery of " + step,
                (script, step) -> sent.put(step, script.discover(step)));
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
        forEach(points, FreezePoint::toString, (script, point) -> {
            boolean isReached = script.run(point);
            System.out.println((isReached ? "passed " : "not reached ") + point);
            if (!isReached) {
                missed.add(point);
            }
        });
        runAll(List.copyOf(unused), each -> "the audit of " + each.sql.schema(), FreezeScript::audit);
        return List.copyOf(missed);
    }

    /** Continues after a failure with a new pair, so that one sweep shows all failing points. */
    private <T> void forEach(List<T> items, Function<T, String> name, BiConsumer<FreezeScript, T> work) {
        runAll(items, name, each -> {
            var script = Objects.requireNonNullElseGet(unused.poll(), scripts);
            try {
                work.accept(script, each);
                unused.add(script);
            } catch (RuntimeException | Error e) {
                try (script) {
                    throw e;
                }
            }
        });
    }

    /** Reports all failures in one line, because the summary of a build shows no causes and no further lines. */
    private <T> void runAll(List<T> items, Function<T, String> name, Consumer<T> work) {
        var failures = new ConcurrentLinkedQueue<AssertionError>();
        try (var threads = Executors.newFixedThreadPool(pairs)) {
            for (var each : items) {
                threads.execute(() -> {
                    try {
                        work.accept(each);
                    } catch (RuntimeException | Error e) {
                        var failure = new AssertionError("[" + name.apply(each) + "] " + describe(e), e);
                        System.out.println("failed " + failure.getMessage());
                        failures.add(failure);
                    }
                });
            }
        }
        if (!failures.isEmpty()) {
            var summary = failures.size() + " of " + items.size() + " runs failed: "
                    + failures.stream().map(Throwable::getMessage).collect(joining("; "));
            var all = new AssertionError(summary, failures.remove());
            failures.forEach(all::addSuppressed);
            throw all;
        }
    }

    private static String describe(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(each -> !(each instanceof CompletionException))
                .map(each -> each.toString().strip().replaceAll("\\s+", " "))
                .collect(joining(", caused by "));
    }

    @Override
    public void close() {
        unused.forEach(FreezeScript::close);
    }
}
