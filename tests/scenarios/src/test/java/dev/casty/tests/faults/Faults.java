package dev.casty.tests.faults;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.tests.faults.lab.Kind;
import dev.casty.tests.faults.lab.Lab;
import dev.casty.tests.faults.lab.Schedule;
import dev.casty.tests.faults.lab.Step;
import dev.casty.tests.fixtures.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Configures, runs and reports a series of random faults.
 *
 * @param seed determines the faults and their order
 * @param nodes the number of processes, 3 to 5
 * @param pace the preset for failure detection
 * @param kinds the kinds of fault to inject
 * @param length the duration of the run; a step in progress is completed
 * @param loopback whether to use loopback addresses even if network namespaces are available
 */
public record Faults(long seed, int nodes, Pace pace, Set<Kind> kinds, Duration length, boolean loopback) {
    public Faults {
        if (nodes < 3 || nodes > 5) {
            throw new IllegalArgumentException("a run has 3 to 5 nodes, not " + nodes);
        }
    }

    /**
     * Reads the system properties {@code casty.seed} and {@code casty.faults.nodes}, {@code .pace}, {@code .kinds} (a
     * comma-separated list of {@link Kind}s), {@code .seconds} and {@code .loopback}.
     *
     * @param defaultPace the default pace
     */
    public static Faults ofProperties(Pace defaultPace) {
        var kinds = new LinkedHashSet<Kind>();
        Stream.of(System.getProperty("casty.faults.kinds", "").split(","))
                .filter(each -> !each.isBlank())
                .map(Kind::valueOf)
                .forEach(kinds::add);
        return new Faults(
                Seeds.first(),
                Integer.getInteger("casty.faults.nodes", 3),
                Pace.valueOf(System.getProperty("casty.faults.pace", defaultPace.name())),
                kinds.isEmpty() ? Set.of(Kind.values()) : kinds,
                Duration.ofSeconds(Integer.getInteger("casty.faults.seconds", Depth.isBeforeRelease() ? 600 : 0)),
                Boolean.getBoolean("casty.faults.loopback"));
    }

    private Lab lab() {
        return loopback ? Lab.loopback() : Lab.open(nodes);
    }

    /** Returns the selected kinds that the lab supports. */
    private List<Kind> kindsOf(Lab lab) {
        return kinds.stream()
                .filter(each -> lab.losesPackets() || !each.isNetworkFault())
                .sorted()
                .toList();
    }

    /** A cluster of processes into which faults are injected. */
    public interface Cluster extends AutoCloseable {
        /** Starts the processes and waits until they have formed a cluster. */
        void start();

        /** Injects a fault and checks the result. */
        Outcome perform(Step step);

        /** Returns the violated guarantees. */
        List<String> violations();

        /** Returns a summary of the work done in the whole run. */
        String total();

        @Override
        void close();
    }

    /**
     * A factory for clusters.
     *
     * @param <C> the type of cluster
     */
    public interface Factory<C extends Cluster> {
        /**
         * Creates a cluster without starting any process.
         *
         * @param lab is closed when the cluster is closed
         * @param logs an existing directory
         */
        C create(Lab lab, Path logs, int nodes, Pace pace);
    }

    /**
     * The result of a step.
     *
     * @param recoveryTime the time from the end of the fault until the cluster had recovered
     * @param tally statistics of the step
     */
    public record Outcome(Step step, Duration recoveryTime, Object tally) {
        @Override
        public String toString() {
            return "%s; well %.1f s after it; %s".formatted(step, recoveryTime.toMillis() / 1000.0, tally);
        }
    }

    /** Injects random faults for the configured duration. */
    public void run(Factory<?> factory) throws IOException {
        play(factory, (lab, cluster) -> {
            if (kindsOf(lab).isEmpty()) {
                throw new IllegalArgumentException("of " + kinds + " nothing can happen " + lab);
            }
            var schedule = new Schedule(seed, nodes, kindsOf(lab), pace.suspicion());
            var totals = new Totals();
            long begin = System.nanoTime();
            do {
                totals.add(cluster.perform(schedule.next()));
            } while (System.nanoTime() - begin < length.toNanos());
            System.out.println(totals);
        });
    }

    /** Runs the given steps, skipping those that the lab doesn't support. */
    public void run(Factory<?> factory, List<Step> steps) throws IOException {
        play(factory, (lab, cluster) -> perform(lab, cluster, steps));
    }

    /** Runs the given steps on a started cluster, skipping those that the lab doesn't support. */
    public static void perform(Lab lab, Cluster cluster, List<Step> steps) {
        var totals = new Totals();
        steps.stream()
                .filter(each -> lab.losesPackets() || !each.kind().isNetworkFault())
                .forEach(each -> totals.add(cluster.perform(each)));
        System.out.println(totals);
    }

    /** Runs a scenario on a new cluster, and throws if a guarantee was violated. */
    public <C extends Cluster> void play(Factory<C> factory, BiConsumer<Lab, ? super C> play) throws IOException {
        var logs = Files.createTempDirectory(Files.createDirectories(Path.of("target", "faults")), "logs");
        try (var lab = lab()) {
            System.out.printf("faults: %d nodes, %s, seed %d, %s%n", nodes, pace, seed, lab);
            try (var cluster = factory.create(lab, logs, nodes, pace)) {
                cluster.start();
                play.accept(lab, cluster);
                System.out.println(cluster.total());
                if (!cluster.violations().isEmpty()) {
                    throw new AssertionError(String.join("\n", cluster.violations()));
                }
            }
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    "with seed %d; what the processes have written is in %s: %s"
                            .formatted(seed, logs.toAbsolutePath(), e.getMessage()),
                    e);
        }
        Scratch.delete(logs);
    }

    /** Statistics of a run, by kind of fault. */
    private static final class Totals {
        private final Map<Kind, Integer> count = new EnumMap<>(Kind.class);
        private final Map<Kind, Long> millis = new EnumMap<>(Kind.class);
        private final Map<Kind, Long> recoveryTime = new EnumMap<>(Kind.class);

        void add(Outcome outcome) {
            System.out.println(outcome);
            var kind = outcome.step().kind();
            count.merge(kind, 1, Integer::sum);
            millis.merge(kind, outcome.step().hold().toMillis(), Long::sum);
            recoveryTime.merge(kind, outcome.recoveryTime().toMillis(), Math::max);
        }

        @Override
        public String toString() {
            var text = new StringBuilder("faults:");
            count.forEach((kind, times) ->
                    text.append("%n  %-8s %d times, %d s in all, well %.1f s after one at the latest"
                            .formatted(
                                    kind,
                                    times,
                                    TimeUnit.MILLISECONDS.toSeconds(millis.getOrDefault(kind, 0L)),
                                    recoveryTime.getOrDefault(kind, 0L) / 1000.0)));
            return text.toString();
        }
    }
}
