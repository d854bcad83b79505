package dev.casty.tests.replicas;

import dev.casty.AskException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A node that executes one command per line of its input, while it keeps writing to small actors. */
final class ArchiveProcess {
    static final String RESULT = "result ";

    private static final int SMALL_ACTORS = 30;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ClusterSystem system;
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong slowestNanos = new AtomicLong();

    private ArchiveProcess(ClusterSystem system) {
        this.system = system;
    }

    /** Takes the journal's directory, the port, and the addresses of the founders. */
    public static void main(String[] args) throws IOException {
        var founders = Arrays.copyOfRange(args, 2, args.length);
        var config = ClusterConfig.lan()
                .port(Integer.parseInt(args[1]))
                .seeds(founders)
                .founders(founders)
                .journal(FileJournal.at(Path.of(args[0])));
        try (var system = ClusterSystem.start(config.build())) {
            var node = new ArchiveProcess(system);
            var writer = Thread.ofVirtual().start(node::writeToSmallActors);
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(line -> System.out.println(RESULT + node.execute(line)));
            writer.interrupt();
        }
    }

    private Object execute(String command) {
        var archive = system.actor("archive", ArchiveRef.spec().scope(ClusterScope.replicas(3)));
        try {
            return switch (command) {
                case "digest" -> archive.ask(new Archive.Digest(), TIMEOUT);
                case "where" -> archive.ask(new Archive.Where(), TIMEOUT);
                case "small" ->
                    failed.getAndSet(0) + " failed, " + answered.getAndSet(0) + " answered, the slowest in "
                            + slowestNanos.getAndSet(0) / 1_000_000 + " ms";
                default -> archive.ask(new Archive.Resize(Integer.parseInt(command)), TIMEOUT);
            };
        } catch (AskException e) {
            return e;
        }
    }

    private void writeToSmallActors() {
        for (int number = 0; !Thread.currentThread().isInterrupted(); number++) {
            long start = System.nanoTime();
            try {
                var tome = system.actor(
                        "tome-" + number % SMALL_ACTORS, TomeRef.spec("").scope(ClusterScope.replicas(3)));
                tome.ask(new Tome.Write("text " + number), TIMEOUT);
                answered.incrementAndGet();
                slowestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
            } catch (AskException e) {
                failed.incrementAndGet();
                System.out.println(e);
            }
            LockSupport.parkNanos(20_000_000);
        }
    }
}
