package dev.casty.tests.faults;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.tests.faults.lab.Kind;
import dev.casty.tests.faults.lab.Lab;
import dev.casty.tests.faults.lab.Schedule;
import dev.casty.tests.faults.lab.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * A run of faults by chance, and what is told about it.
 *
 * @param seed decides which faults happen, in which order
 * @param nodes how many processes, 3 to 5
 * @param pace how fast they are to find failures
 * @param kinds which faults
 * @param length how long the run goes on; what has begun is ended
 * @param loopback whether the nodes are to be on the loopback address, also where there could be namespaces
 */
public record Faults(long seed, int nodes, Pace pace, Set<Kind> kinds, Duration length, boolean loopback) {
    public Faults {
        if (nodes < 3 || nodes > 5) {
            throw new IllegalArgumentException("a run has 3 to 5 nodes, not " + nodes);
        }
    }

    /**
     * As the properties {@code casty.seed} and {@code casty.faults.nodes}, {@code .pace}, {@code .kinds} (some of {@link Kind}, with
     * commas), {@code .seconds} and {@code .loopback} say.
     *
     * @param usual the pace unless said otherwise
     */
    public static Faults ofProperties(Pace usual) {
        var kinds = new LinkedHashSet<Kind>();
        Stream.of(System.getProperty("casty.faults.kinds", "").split(","))
                .filter(each -> !each.isBlank())
                .map(Kind::valueOf)
                .forEach(kinds::add);
        return new Faults(
                Seeds.first(),
                Integer.getInteger("casty.faults.nodes", 3),
                Pace.valueOf(System.getProperty("casty.faults.pace", usual.name())),
                kinds.isEmpty() ? Set.of(Kind.values()) : kinds,
                Duration.ofSeconds(Integer.getInteger("casty.faults.seconds", Depth.isNight() ? 600 : 0)),
                Boolean.getBoolean("casty.faults.loopback"));
    }

    private Lab lab() {
        return loopback ? Lab.loopback() : Lab.open(nodes);
    }

    /** Those that a lab can do. */
    private List<Kind> kindsOf(Lab lab) {
        return kinds.stream()
                .filter(each -> lab.losesPackets() || !each.isOfPackets())
                .sorted()
                .toList();
    }

    /** A cluster of processes to which faults happen. */
    public interface Cluster extends AutoCloseable {
        /** Starts the processes, and waits until they are a cluster. */
        void start();

        /** Lets a fault happen, and checks what came of it. */
        Outcome perform(Step step);

        /** What was not as promised. */
        List<String> violations();

        /** What it has done, all in all. */
        String total();

        @Override
        void close();
    }

    /**
     * Makes clusters.
     *
     * @param <C> of this kind
     */
    public interface Maker<C extends Cluster> {
        /**
         * One where nothing runs yet.
         *
         * @param lab is closed with it
         * @param logs an existing directory
         */
        C make(Lab lab, Path logs, int nodes, Pace pace);
    }

    /**
     * How a step went.
     *
     * @param healing how long it took after its end until all was well
     * @param tally what happened meanwhile
     */
    public record Outcome(Step step, Duration healing, Object tally) {
        @Override
        public String toString() {
            return "%s; well %.1f s after it; %s".formatted(step, healing.toMillis() / 1000.0, tally);
        }
    }

    /** Lets faults happen by chance, for its length. */
    public void run(Maker<?> maker) throws IOException {
        play(maker, (lab, cluster) -> {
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

    /** Goes through these steps, as far as the lab can. */
    public void run(Maker<?> maker, List<Step> steps) throws IOException {
        play(maker, (lab, cluster) -> perform(lab, cluster, steps));
    }

    /** The same with a cluster that runs. */
    public static void perform(Lab lab, Cluster cluster, List<Step> steps) {
        var totals = new Totals();
        steps.stream()
                .filter(each -> lab.losesPackets() || !each.kind().isOfPackets())
                .forEach(each -> totals.add(cluster.perform(each)));
        System.out.println(totals);
    }

    /** Does something with a cluster, and throws if anything was not as promised. */
    public <C extends Cluster> void play(Maker<C> maker, BiConsumer<Lab, ? super C> play) throws IOException {
        var logs = Files.createTempDirectory(Files.createDirectories(Path.of("target", "faults")), "logs");
        try (var lab = lab()) {
            System.out.printf("faults: %d nodes, %s, seed %d, %s%n", nodes, pace, seed, lab);
            try (var cluster = maker.make(lab, logs, nodes, pace)) {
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
        delete(logs);
    }

    private static void delete(Path logs) throws IOException {
        try (var files = Files.walk(logs)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** What has happened in a run, by kind. */
    private static final class Totals {
        private final Map<Kind, Integer> count = new EnumMap<>(Kind.class);
        private final Map<Kind, Long> millis = new EnumMap<>(Kind.class);
        private final Map<Kind, Long> healing = new EnumMap<>(Kind.class);

        void add(Outcome outcome) {
            System.out.println(outcome);
            var kind = outcome.step().kind();
            count.merge(kind, 1, Integer::sum);
            millis.merge(kind, outcome.step().hold().toMillis(), Long::sum);
            healing.merge(kind, outcome.healing().toMillis(), Math::max);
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
                                    healing.getOrDefault(kind, 0L) / 1000.0)));
            return text.toString();
        }
    }
}
