package dev.casty.tests.backup;

import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import dev.casty.tests.patience.PatientCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A node that transfers money while it is told to, and executes one command per line of its input. */
final class BankProcess {
    static final String RESULT = "result ";

    private final ClusterSystem system;
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();

    private BankProcess(ClusterSystem system) {
        this.system = system;
    }

    /** Takes the journal's directory, the port, and the addresses of the founders. */
    public static void main(String[] args) throws IOException {
        var founders = Arrays.copyOfRange(args, 2, args.length);
        var config = PatientCluster.config()
                .port(Integer.parseInt(args[1]))
                .seeds(founders)
                .founders(founders)
                .joinTimeout(Duration.ofMinutes(2))
                .journal(FileJournal.at(Path.of(args[0])).segmentBytes(1 << 20));
        try (var system = ClusterSystem.start(config.build())) {
            var node = new BankProcess(system);
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(line -> System.out.println(RESULT + node.execute(line.split(" ", 2))));
        }
    }

    private String execute(String... command) {
        try {
            return switch (command[0]) {
                case "transfer" -> startTransfers(Long.parseLong(command[1]));
                case "acknowledged" ->
                    acknowledged.stream().map(String::valueOf).collect(Collectors.joining(","));
                case "backup" ->
                    system.inspector()
                            .operations()
                            .backUp(Path.of(command[1]))
                            .join()
                            .directory()
                            .toString();
                default -> {
                    Bank.assertSettled(
                            system,
                            Stream.of(command[1].split(",")).map(Long::valueOf).collect(Collectors.toSet()));
                    yield "settled";
                }
            };
        } catch (AssertionError | RuntimeException e) {
            return "failed: " + e.toString().replace('\n', ' ');
        }
    }

    private String startTransfers(long firstId) {
        Thread.ofPlatform().daemon().start(() -> {
            var random = new SplittableRandom(firstId);
            LongStream.iterate(firstId, id -> id + 1)
                    .forEach(id -> Bank.transfer(system, id, random)
                            .handle((done, outcomeUnknown) -> outcomeUnknown == null && acknowledged.add(id))
                            .join());
        });
        return "started";
    }
}
