package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.benchmarks.payments.PaymentsFork.Command;
import dev.casty.benchmarks.subject.Callers;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.DistantDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Controls the JVM of one variant. Its nodes and their storage can be replaced while its compiled code stays. */
final class Contestant implements AutoCloseable {
    private static final int ACCOUNTS_AFTER_RESTART = 1_000;

    private final Variant variant;
    private final PaymentOptions options;
    private final Path folder;
    private final int usualAccounts;
    private final Map<PaymentLoad, WarmUpCurve> warmUps = new EnumMap<>(PaymentLoad.class);
    private RunningJvm jvm;
    private @Nullable Deployment deployment;
    private int capacity;
    private int activeAccounts;
    private long failedCalls;

    Contestant(Variant variant, PaymentOptions options, Path folder) throws IOException, InterruptedException {
        this.variant = variant;
        this.options = options;
        this.folder = folder;
        usualAccounts = PaymentOptions.usualAccounts(options.quick());
        jvm = variant.fork("payments");
        jvm.await();
    }

    Variant variant() {
        return variant;
    }

    RunningJvm jvm() {
        return jvm;
    }

    long failedCalls() {
        return failedCalls;
    }

    /** Whether this load leaves work behind that would disturb the other subjects. */
    boolean leavesWork(PaymentLoad load) {
        return load == PaymentLoad.STORED_IDS || (variant.subject().hasActors() && load.hasLateBookkeeping());
    }

    /** Starts the nodes on new storage, unless they are running on storage of the right size. */
    void open(Database database, int accounts) throws IOException, InterruptedException, SQLException {
        int needed = Math.max(accounts, usualAccounts);
        if (deployment == null || capacity != needed) {
            discard();
            capacity = needed;
            var url = database.newSchema() + "&" + DistantDatabase.URL_PARAMETER;
            deployment = PaymentTraffic.deploy(variant.subject(), url, folder, capacity);
            startNodes();
        }
    }

    private void startNodes() throws IOException, InterruptedException {
        jvm.call(
                Command.OPEN,
                capacity,
                String.join(" ", Objects.requireNonNull(deployment).toArguments()));
    }

    /** Creates the actors of all accounts, unless there are more than usual. */
    void activate(int accounts) throws IOException, InterruptedException {
        if (variant.subject().hasActors() && accounts > activeAccounts && accounts <= usualAccounts) {
            jvm.call(Command.RING, PaymentLoad.DEPOSIT, accounts);
            activeAccounts = accounts;
        }
    }

    /** Fills new storage with request ids, some of which expire as fast as the warm-up has made transfers. */
    void storeIds() throws IOException, InterruptedException, SQLException {
        jvm.call(Command.RING, PaymentLoad.TRANSFER, usualAccounts);
        audit();
        jvm.call(Command.CLOSE);
        var period = options.expiryPeriod();
        long expiring = Math.round(curve(PaymentLoad.STORED_IDS).warmRate() * period.toSeconds());
        StoredIds.fill(Objects.requireNonNull(deployment), options.storedIds(), expiring, period);
        startNodes();
    }

    /** Returns the warm-up that has prepared this JVM for a load, which is empty if there was none. */
    WarmUpCurve curve(PaymentLoad load) {
        return warmUps.computeIfAbsent(load.warmUpLoad(), _ -> new WarmUpCurve());
    }

    /** Runs a load at full speed until the JIT compiler is idle, or the time is up. */
    void warmUp(PaymentLoad load, int maxSeconds) throws IOException, InterruptedException {
        var curve = curve(load);
        jvm.call(Command.START, load, Callers.COUNT, usualAccounts, 0);
        while (!curve.isCompilerIdle() && curve.seconds() < maxSeconds) {
            var second = jvm.call(Command.OBSERVE);
            curve.add(second.value(Metric.RATE.name()), second.value(Metric.COMPILER.name()));
        }
        stopCallers();
    }

    /** Returns whether all their calls have succeeded. */
    boolean stopCallers() throws IOException, InterruptedException {
        long failed = (long) jvm.call(Command.STOP).value();
        failedCalls += failed;
        return failed == 0;
    }

    void audit() throws IOException, InterruptedException {
        checkBalances(Command.AUDIT);
    }

    /** Audits and stops the nodes, and drops their schema so that it isn't vacuumed during another subject's turn. */
    void discard() throws IOException, InterruptedException, SQLException {
        var old = deployment;
        if (old != null) {
            audit();
            jvm.call(Command.CLOSE);
            Database.dropSchema(old.url());
            deployment = null;
            activeAccounts = 0;
        }
    }

    /** Makes some last payments, and kills the JVM while their bookkeeping is pending. */
    void payAndCrash(Database database) throws IOException, InterruptedException, SQLException {
        open(database, capacity);
        int accounts = Math.min(usualAccounts, ACCOUNTS_AFTER_RESTART);
        jvm.call(Command.RING, PaymentLoad.DEPOSIT, accounts);
        jvm.call(Command.RING, PaymentLoad.TRANSFER, accounts);
        audit();
        jvm.call(Command.SAVE, accounts);
        close();
    }

    void auditAfterRestart() throws IOException, InterruptedException {
        jvm = variant.fork("payments-audit");
        jvm.await();
        startNodes();
        checkBalances(Command.AUDIT_SAVED);
        close();
    }

    private void checkBalances(Command audit) throws IOException, InterruptedException {
        long wrong = (long) jvm.call(audit).value();
        if (wrong > 0) {
            throw new IllegalStateException(
                    wrong + " balances differed from the acknowledged payments; " + failedCalls + " calls had failed");
        }
    }

    @Override
    public void close() {
        jvm.close();
    }
}
