package dev.casty.benchmarks.topics;

import dev.casty.benchmarks.fork.Folders;
import dev.casty.benchmarks.fork.ForkResults;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Rounds;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Table;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.apache.commons.io.file.PathUtils;

/**
 * Compares subscriptions with Pekko's {@code Topic}, which is the baseline. One emitter reaches 10,000 non-durable
 * actors on three nodes, which share a JVM and connect over TCP. The two JVMs alternate. Casty syncs each event to the
 * file journal of the emitter's node before it delivers it, whereas Pekko stores nothing. A missing, repeated or
 * reordered event fails the run.
 *
 * <p>The optional arguments are the seconds of warm-up, the number of rounds, and the seconds of one round.
 */
public final class TopicBenchmark {
    private static final Rounds ROUNDS = new Rounds(15, 7, 3);
    private static final String PEKKO = "Pekko's Topic";

    private TopicBenchmark() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory(Folders.output(), "topics");
        try {
            var forks = new LinkedHashMap<String, ForkedJvm>();
            forks.put(PEKKO, fork(Subject.PEKKO, folder));
            forks.put("Casty", fork(Subject.CASTY_REPLICAS, folder));
            var results = ROUNDS.withArguments(args).compare(forks);
            var baseline = Objects.requireNonNull(results.get(PEKKO));
            var table = new Table(List.of("Topic", "Deliveries per second", "Copies of an event per remote node"));
            results.forEach((title, result) -> table.row(row(title, result, baseline)));
            System.out.println(table + "\nEvery subscriber got every event, once and in order.");
        } finally {
            PathUtils.deleteDirectory(folder);
        }
    }

    private static ForkedJvm fork(Subject subject, Path folder) {
        return new ForkedJvm(
                "topic-" + subject.id(),
                List.of("-Xms1g", "-Xmx1g"),
                TopicFork.class,
                List.of(subject.name(), folder.toString()),
                Duration.ofMinutes(2));
    }

    private static List<String> row(String title, ForkResults result, ForkResults baseline) {
        return List.of(
                title,
                NumberFormats.compared(result.of(TopicFork.RATE), baseline.of(TopicFork.RATE), NumberFormats::rate),
                NumberFormats.spread(result.of(TopicFork.COPIES), NumberFormats::ratio));
    }
}
