package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.benchmarks.fork.WarmUp;
import dev.casty.benchmarks.subject.Callers;
import dev.casty.benchmarks.subject.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The main class of a JVM that runs all nodes of one subject, and their callers, on the harness's commands. */
final class PaymentsFork {
    static final String RATE = "rate";
    static final String PAYMENTS = "payments";
    static final String P99 = "p99-nanos";
    static final String ROWS = "rows";
    static final String WAL_BYTES = "wal-bytes";
    static final String EXPIRED_IDS = "expired-ids";
    static final String OTHER_ROWS = "other-rows";
    static final String SECONDS = "seconds";
    static final String FAILED = "failed";
    static final String WRONG = "wrong";

    private static final String ACCOUNTS = "benchmark.accounts";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);

    private final PaymentTraffic traffic;
    private final Connection database;
    /** Passes the expected balances to the JVM of the final audit. */
    private final Path balancesFile;

    private @Nullable Callers callers;

    enum Command {
        /** Takes a load, and the minimum and maximum lead-in. The callers keep running until {@link #STOP}. */
        START,
        /** Takes a duration. */
        ROUND,
        /** Stops the callers, and audits the balances. */
        STOP,
        /** Creates the templates for {@link StoredIds}, and audits the balances. */
        SEED,
        /** Audits the balances that an earlier JVM has left. */
        AUDIT
    }

    private PaymentsFork(Deployment deployment) throws InterruptedException, ExecutionException, SQLException {
        traffic = new PaymentTraffic(deployment, Integer.parseInt(System.getProperty(ACCOUNTS)));
        database = DriverManager.getConnection(deployment.url());
        balancesFile = deployment.folder().resolve("balances");
    }

    static RunningJvm start(String purpose, Deployment deployment, int accounts) throws IOException {
        return deployment.fork(purpose, PaymentsFork.class, List.of("-D" + ACCOUNTS + "=" + accounts), TIMEOUT);
    }

    public static void main(String[] args) {
        ParentJvm.serve(() -> new PaymentsFork(Deployment.parse(args))::execute);
    }

    private void execute(List<String> words)
            throws InterruptedException, ExecutionException, IOException, SQLException {
        switch (Command.valueOf(words.getFirst())) {
            case START ->
                leadIn(PaymentLoad.valueOf(words.get(1)), Duration.parse(words.get(2)), Duration.parse(words.get(3)));
            case ROUND -> round(Objects.requireNonNull(callers), Duration.parse(words.get(1)));
            case STOP -> stop(Objects.requireNonNull(callers));
            case SEED -> {
                traffic.payInRing();
                settle();
            }
            case AUDIT ->
                audit(Files.readAllLines(balancesFile).stream()
                        .map(Long::valueOf)
                        .toList());
        }
    }

    private void leadIn(PaymentLoad load, Duration minimum, Duration limit) throws InterruptedException {
        var warmUp = new WarmUp(limit);
        var started = new Callers(caller -> {
            traffic.payAtRandom(caller, load);
            return true;
        });
        callers = started;
        int seconds = 0;
        do {
            Thread.sleep(Duration.ofSeconds(1));
            seconds++;
        } while (!warmUp.isOver()
                || seconds < minimum.toSeconds()
                || started.completed() + started.failed() < Callers.COUNT);
        ParentJvm.report(warmUp);
        new Reading(SECONDS, seconds).print();
    }

    private void round(Callers running, Duration length) throws InterruptedException, SQLException {
        running.takeLatencyNanos();
        var samples = new ArrayList<>(List.of(DatabaseCounters.sample(database, traffic.completed())));
        long startNanos = System.nanoTime();
        while (System.nanoTime() - startNanos < length.toNanos()) {
            Thread.sleep(SAMPLE_INTERVAL);
            samples.add(DatabaseCounters.sample(database, traffic.completed()));
        }
        var first = samples.getFirst();
        var last = samples.getLast();
        double payments = (double) (last.payments() - first.payments());
        if (payments == 0) {
            throw new IllegalStateException("no payment was completed in a round of " + length);
        }
        new Reading(RATE, payments * 1e9 / (System.nanoTime() - startNanos)).print();
        new Reading(PAYMENTS, payments).print();
        new Reading(P99, (double) running.takeLatencyNanos().getValueAtPercentile(99)).print();
        new Reading(WAL_BYTES, (last.walBytes() - first.walBytes()) / payments).print();
        new Reading(ROWS, DatabaseCounters.perPayment(samples, DatabaseCounters::rows)).print();
        new Reading(EXPIRED_IDS, DatabaseCounters.perPayment(samples, DatabaseCounters::expiredIds)).print();
        new Reading(OTHER_ROWS, DatabaseCounters.perPayment(samples, DatabaseCounters::otherRows)).print();
    }

    private void stop(Callers running) throws InterruptedException, ExecutionException, IOException {
        running.stop();
        new Reading(FAILED, (double) running.failed()).print();
        settle();
    }

    /** An actor replies only when its earlier changes are durable, so the JVM may be killed after this audit. */
    private void settle() throws InterruptedException, ExecutionException, IOException {
        traffic.awaitCredits();
        var balances = traffic.expectedBalances();
        Files.write(balancesFile, balances.stream().map(String::valueOf).toList());
        audit(balances);
    }

    private void audit(List<Long> balances) throws InterruptedException, ExecutionException {
        new Reading(WRONG, (double) traffic.countWrong(balances)).print();
    }
}
