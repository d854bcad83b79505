package dev.casty.tests.stored.reader;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.Journal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The nodes of a stored cluster, on the ports that its journals record and with timeouts for a busy machine. */
public final class Nodes {
    private final StoredJournal journal;
    private final int firstPort;
    private final int size;
    private final UnaryOperator<ClusterConfig.Builder> setup;
    private final Map<Integer, CompletableFuture<ClusterSystem>> started = new TreeMap<>();
    private final Map<Integer, Journal> journals = new TreeMap<>();

    Nodes(StoredJournal journal, int firstPort, int size, UnaryOperator<ClusterConfig.Builder> setup) {
        this.journal = journal;
        this.firstPort = firstPort;
        this.size = size;
        this.setup = setup;
    }

    /** Starts the nodes with these numbers unless they are running, and returns them. The numbers start at 1. */
    public List<ClusterSystem> start(int... numbers) {
        var starting = IntStream.of(numbers)
                .mapToObj(each -> started.computeIfAbsent(each, this::startAsync))
                .toList();
        return starting.stream().map(CompletableFuture::join).toList();
    }

    /** Starts the remaining nodes, and returns all of them once they are ready. */
    public List<ClusterSystem> startAll() throws Exception {
        var nodes = start(IntStream.rangeClosed(1, size).toArray());
        for (var each : nodes) {
            Check.soon(
                    "the members of " + each.address() + ", and its readiness",
                    size + " true",
                    () -> each.members().size() + " " + each.health().ready());
        }
        return nodes;
    }

    /** Returns the instance with which that node is started, which an outbox needs. */
    public Journal journal(int number) {
        return journals.computeIfAbsent(number, journal::journalOf);
    }

    private CompletableFuture<ClusterSystem> startAsync(int number) {
        var config = ClusterConfig.local()
                .port(firstPort + number - 1)
                .journal(journal(number))
                .joinTimeout(Check.PATIENCE)
                .askTimeout(StoredJournal.ASK_TIMEOUT)
                .lease(Duration.ofSeconds(6))
                .suspicionMultiplier(15)
                .quorumTimeout(Duration.ofSeconds(15));
        if (!journal.isDatabase()) {
            var addresses = IntStream.range(firstPort, firstPort + size)
                    .mapToObj(port -> "127.0.0.1:" + port)
                    .toArray(String[]::new);
            config.seeds(addresses).founders(addresses);
        }
        return CompletableFuture.supplyAsync(
                () -> ClusterSystem.start(setup.apply(config).build()), Thread.ofPlatform()::start);
    }
}
