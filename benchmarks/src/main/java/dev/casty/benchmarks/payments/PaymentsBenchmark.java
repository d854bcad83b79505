package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.fork.Folders;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.payments.PaymentsFork.Command;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Findings;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Measures the payment service. Each subject keeps one JVM, and the subjects take turns under each load. Unlike a
 * cart's change, a payment causes work long after its reply, so a turn has a long lead-in and its rounds follow without
 * a pause. A subject that fails drops out.
 */
public final class PaymentsBenchmark {
    /** The subjects that implement payments. */
    public static final List<Subject> SUBJECTS = List.of(Subject.TRANSACTION, Subject.CASTY, Subject.CASTY_CLUSTER);

    /** Without checkpoints, which would fall into the rounds of an arbitrary subject. */
    private static final String NO_CHECKPOINTS = "checkpoint_timeout=1d";

    /** The shortest interval that PostgreSQL allows. Each checkpoint is spread over most of it. */
    private static final String FREQUENT_CHECKPOINTS = "checkpoint_timeout=30s";

    private final PaymentOptions options;
    private final List<Subject> subjects;
    private final List<PaymentLoad> loads;
    private final Map<Subject, Contestant> running = new EnumMap<>(Subject.class);
    private final Findings findings = new Findings();
    private final PaymentTables tables;

    private record Contestant(Deployment deployment, RunningJvm jvm) {}

    public PaymentsBenchmark(PaymentOptions options) {
        this.options = options;
        subjects = options.subjects().isEmpty() ? SUBJECTS : options.subjects();
        var selected = EnumSet.copyOf(options.loads());
        if (selected.contains(PaymentLoad.STORED_IDS)) {
            selected.add(PaymentLoad.TRANSFER); // its throughput determines how fast the stored ids expire
        }
        loads = List.copyOf(selected);
        tables = new PaymentTables(subjects, loads, options.storedIds());
    }

    /** Runs the benchmark and returns its section of the results page. */
    public Section measure() throws IOException, SQLException {
        var folder = Files.createTempDirectory(Files.createDirectories(options.disk()), "casty-payments");
        try {
            measureInTurns(folder);
            if (loads.contains(PaymentLoad.STORED_IDS)) {
                for (var subject : subjects) {
                    measureWithStoredIds(subject, folder);
                }
            }
            return findings.appendTo(tables.toString(), "every balance was right after each load and after a restart");
        } finally {
            running.values().forEach(each -> each.jvm.close());
            Folders.delete(folder);
        }
    }

    private void measureInTurns(Path folder) throws SQLException {
        try (var database = open(NO_CHECKPOINTS)) {
            tables.setServer(database.describe("shared_buffers"));
            for (var subject : subjects) {
                attempt(subject, "the start", () -> start("payments", deploy(subject, database, folder)));
            }
            for (var load : loads) {
                if (load != PaymentLoad.STORED_IDS) {
                    Subject.order(subjects, loads.indexOf(load)).forEach(subject -> takeTurn(subject, load, database));
                }
            }
            auditAfterRestart();
        }
    }

    /** The subject gets its own server and JVM, because its ids keep expiring while it is idle. */
    private void measureWithStoredIds(Subject subject, Path folder) throws SQLException {
        try (var database = open(FREQUENT_CHECKPOINTS)) {
            tables.setServerWithStoredIds(database.describe("shared_buffers", "checkpoint_timeout"));
            attempt(subject, "the fill", () -> {
                var deployment = deploy(subject, database, folder);
                callOnce("payments-seed", deployment, Command.SEED, "before the fill");
                var period = options.expiryPeriod();
                long expiring = Math.round(tables.transfersPerSecond(subject) * period.toSeconds());
                System.out.printf(
                        "%s: storing %,d ids, and %,d that expire%n", subject.id(), options.storedIds(), expiring);
                StoredIds.fill(deployment, options.storedIds(), expiring, period);
                start("payments-stored-ids", deployment);
            });
            takeTurn(subject, PaymentLoad.STORED_IDS, database);
            auditAfterRestart();
        }
    }

    private Database open(String checkpoints) {
        return Database.open(options.postgres(), "shared_buffers=1GB", "max_wal_size=64GB", checkpoints);
    }

    private Deployment deploy(Subject subject, Database database, Path folder) throws IOException, SQLException {
        return PaymentTraffic.deploy(subject, database.newSchema(), folder, options.accounts());
    }

    private void start(String purpose, Deployment deployment) throws IOException, InterruptedException {
        System.out.println(deployment.subject().id() + ": starting");
        var jvm = PaymentsFork.start(purpose, deployment, options.accounts());
        running.put(deployment.subject(), new Contestant(deployment, jvm));
        jvm.await();
    }

    private void takeTurn(Subject subject, PaymentLoad load, Database database) {
        var contestant = running.get(subject);
        if (contestant == null) {
            return;
        }
        var name = "the load \"" + load.title() + "\"";
        attempt(subject, name, () -> {
            var jvm = contestant.jvm;
            call(subject, jvm, Command.START, load, options.leadIn(), options.maxLeadIn());
            for (int round = 0; round < options.rounds(); round++) {
                var databaseCpu = database.startCpuTimer();
                var result = call(subject, jvm, Command.ROUND, options.round(load));
                tables.addRound(subject, load, result, databaseCpu.elapsedNanos());
            }
            var end = call(subject, jvm, Command.STOP);
            findings.addFailedCalls(subject, (long) end.value(PaymentsFork.FAILED));
            checkBalances(subject, end, "after " + name);
        });
    }

    /** Kills the JVMs first, so that they can neither flush late writes nor answer from memory. */
    private void auditAfterRestart() {
        var killed = List.copyOf(running.values());
        killed.forEach(each -> each.jvm.close());
        running.clear();
        for (var each : killed) {
            attempt(
                    each.deployment.subject(),
                    "the audit",
                    () -> callOnce("payments-audit", each.deployment, Command.AUDIT, "after a restart"));
        }
    }

    /** Runs a command that ends with an audit in a JVM of its own. */
    private void callOnce(String purpose, Deployment deployment, Command command, String occasion)
            throws IOException, InterruptedException {
        try (var jvm = PaymentsFork.start(purpose, deployment, options.accounts())) {
            jvm.await();
            checkBalances(deployment.subject(), call(deployment.subject(), jvm, command), occasion);
        }
    }

    private void checkBalances(Subject subject, Outcome.Measured audit, String occasion) {
        long wrong = (long) audit.value(PaymentsFork.WRONG);
        if (wrong > 0) {
            findings.add(subject, wrong + " balances differed from the acknowledged payments " + occasion);
        }
    }

    private static Outcome.Measured call(Subject subject, RunningJvm jvm, Object... command)
            throws IOException, InterruptedException {
        var result = jvm.call(command);
        System.out.println(subject.id() + " " + Arrays.toString(command) + ": " + result);
        return result;
    }

    private void attempt(Subject subject, String name, Findings.Step step) {
        if (!findings.attempt(subject, name, step)) {
            Optional.ofNullable(running.remove(subject)).ifPresent(failed -> failed.jvm.close());
        }
    }
}
