package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.DistantDatabase;
import dev.casty.benchmarks.subject.Parallel;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The main class of a JVM that runs all nodes of one subject, and their callers, on the harness's commands. */
final class PaymentsFork {
    private @Nullable Service service;
    private @Nullable RunningLoad load;

    private record Service(PaymentTraffic traffic, Connection database, Path balancesFile) {}

    enum Command {
        /** Starts the nodes. Takes the number of accounts and a {@link Deployment}. */
        OPEN,
        /** Takes a load and a number of accounts, each of which then pays once. */
        RING,
        /** Starts the callers. Takes a load, the numbers of callers and accounts, and the added milliseconds. */
        START,
        /** Reports the JVM's metrics for one second. */
        OBSERVE,
        /** Takes a number of seconds, and reports all metrics for them. */
        BURST,
        /** Stops the callers, and reports the number of failed calls. */
        STOP,
        /** Reports the heap after a garbage collection. */
        HEAP,
        /** Reports the number of wrong balances. */
        AUDIT,
        /** Takes a number of accounts, and saves their expected balances for another JVM. */
        SAVE,
        /** Asks the accounts that an earlier JVM has saved, and reports the number of wrong balances. */
        AUDIT_SAVED,
        /** Stops the nodes. */
        CLOSE
    }

    private PaymentsFork() {}

    public static void main(String[] args) {
        ParentJvm.serve(() -> new PaymentsFork()::execute);
    }

    private void execute(List<String> words)
            throws InterruptedException, ExecutionException, IOException, SQLException {
        switch (Command.valueOf(words.getFirst())) {
            case OPEN ->
                open(number(words, 1), Deployment.parse(words.stream().skip(2).toArray(String[]::new)));
            case RING -> service().traffic.payInRing(PaymentLoad.valueOf(words.get(1)), number(words, 2));
            case START -> {
                DistantDatabase.setRoundTrip(Duration.ofMillis(number(words, 4)));
                load = new RunningLoad(
                        service().traffic, PaymentLoad.valueOf(words.get(1)), number(words, 2), number(words, 3));
            }
            case OBSERVE -> Objects.requireNonNull(load).observe(1);
            case BURST -> Objects.requireNonNull(load).burst(number(words, 1), service().database);
            case STOP -> {
                new Reading("failed", (double) Objects.requireNonNull(load).stop()).print();
                load = null;
                DistantDatabase.setRoundTrip(Duration.ZERO);
            }
            case HEAP -> {
                System.gc();
                Metric.HEAP.print(
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6);
            }
            case AUDIT -> new Reading("wrong", (double) service().traffic.audit(service().database)).print();
            case SAVE -> save(number(words, 1));
            case AUDIT_SAVED -> auditSaved();
            case CLOSE -> {
                service().traffic.close();
                service().database.close();
                service = null;
            }
        }
    }

    private void open(int accounts, Deployment deployment)
            throws InterruptedException, ExecutionException, SQLException {
        service = new Service(
                new PaymentTraffic(deployment, accounts),
                DriverManager.getConnection(deployment.url()),
                deployment.folder().resolve("balances"));
    }

    private void save(int accounts) throws IOException {
        var balances = IntStream.range(0, accounts).mapToLong(service().traffic.expected()::ofAccount);
        Files.write(service().balancesFile, balances.mapToObj(Long::toString).toList());
    }

    private void auditSaved() throws IOException, InterruptedException, ExecutionException {
        var saved = Files.readAllLines(service().balancesFile);
        var node = service().traffic.node();
        var matches =
                Parallel.map(saved.size(), owner -> node.accountBalance(owner) == Long.parseLong(saved.get(owner)));
        new Reading("wrong", Collections.frequency(matches, false)).print();
    }

    private Service service() {
        return Objects.requireNonNull(service);
    }

    private static int number(List<String> words, int index) {
        return Integer.parseInt(words.get(index));
    }
}
