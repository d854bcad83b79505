package dev.casty.tests.transactions.contention;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.casty.depth.Depth;
import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.postgres.PostgresServer;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One process transfers money among ten purses, while it and its database are killed. Every request is repeated until it has an answer, so
 * the history is complete, and a transfer that is lost, doubled or partly stored leaves it without a serial order.
 */
@Rotating
@Slow
class KilledCashierTest {
    private static final int TRANSFERS = Depth.of(900, 900, 100_000);
    private static final int TRANSFERS_PER_KILL = Math.clamp(TRANSFERS / 40, 250, 2_500);
    private static final int CALLERS = 64;
    private static final Pattern ANSWER = Pattern.compile("answer (\\d+) \\[(.*)]");

    /** The start of each request that has no answer yet. */
    private final Map<Integer, Long> open = new TreeMap<>();

    private final List<SerialOrder.Operation> history = new ArrayList<>();
    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();
    private @Nullable Process cashier;
    private String lastFailure = "none";
    private long clock;
    private int transfers;

    @AfterEach
    void kill() throws InterruptedException {
        if (cashier != null) {
            cashier.destroyForcibly().waitFor();
        }
    }

    @Test
    void transfersOnPostgresAreStrictlySerializable() {
        TestSchema.assumeInstalled();
        Seeds.once(seed -> {
            try (var server = PostgresServer.start()) {
                run(server.url(), server, new Random(seed));
            }
        });
    }

    @Test
    void transfersOnAFileJournalAreStrictlySerializable(@TempDir Path folder) {
        Seeds.once(seed -> run(folder.toString(), null, new Random(seed)));
    }

    private void run(String journal, @Nullable PostgresServer server, Random random) throws Exception {
        restart(journal);
        int request = 0;
        int kills = 0;
        int nextKill = TRANSFERS_PER_KILL;
        while (transfers < TRANSFERS) {
            begin(request++);
            awaitAllBut(CALLERS - 1);
            if (transfers >= nextKill) {
                inject(kills++, journal, server);
                nextKill += TRANSFERS_PER_KILL + random.nextInt(TRANSFERS_PER_KILL / 2);
            }
        }
        awaitAllBut(0);
        restart(journal);
        begin(request * CashierProcess.CYCLE); // an audit of what is stored
        awaitAllBut(0);
        kill();

        SerialOrder.check(history);
        System.out.println(transfers + " transfers in " + history.size() + " requests, with " + kills + " kills");
    }

    /** Kills the database, the process and both in turn. */
    private void inject(int number, String journal, @Nullable PostgresServer server) throws Exception {
        if (server != null && number % 3 != 1) {
            server.kill();
            if (number % 3 == 2) {
                kill();
            }
            server.startAgain();
        }
        if (server == null || number % 3 != 0) {
            restart(journal);
        }
    }

    private void restart(String journal) throws IOException, InterruptedException {
        kill();
        // On a file journal, the purses store their request ids, and an audit must fit all of them into a quarter of
        // the heap.
        var process = Jvm.of(CashierProcess.class, "-Xmx1g", "-XX:TieredStopAtLevel=1")
                .command(journal)
                .redirectErrorStream(true)
                .start();
        cashier = process;
        Thread.ofPlatform().daemon().start(() -> read(process));
        for (int request : open.keySet()) {
            send(request);
        }
    }

    private void read(Process process) {
        try (var lines = process.inputReader(UTF_8)) {
            lines.lines().forEach(output::add);
        } catch (IOException | UncheckedIOException killed) {
            // Its stream was closed with it.
        }
    }

    private void begin(int request) throws IOException {
        open.put(request, clock++);
        send(request);
    }

    private void send(int request) throws IOException {
        Objects.requireNonNull(cashier)
                .outputWriter(UTF_8)
                .append(request + "\n")
                .flush();
    }

    private void awaitAllBut(int requests) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
        while (open.size() > requests) {
            var line = output.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (line == null || System.nanoTime() - deadline > 0) {
                throw new AssertionError("no answer to " + open.keySet() + "; last failure: " + lastFailure);
            } else if (line.startsWith("wrong")) {
                throw new AssertionError(line);
            }
            var answer = ANSWER.matcher(line);
            if (answer.matches()) {
                record(
                        answer.group(1),
                        Stream.of(answer.group(2).split(", "))
                                .map(Access::parse)
                                .toList());
            } else if (line.startsWith("failed")) {
                lastFailure = line;
            } else {
                System.out.println(line);
            }
        }
    }

    /** A request has a second answer if the first was still on its way when the process was killed. */
    private void record(String request, List<Access> accesses) {
        var began = open.remove(Integer.valueOf(request));
        if (began != null) {
            history.add(new SerialOrder.Operation(request, began, clock++, accesses));
            transfers += accesses.getFirst().isWrite() ? 1 : 0;
        }
    }
}
