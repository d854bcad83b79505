package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.subject.ActorSystems;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Parallel;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** Makes payments on all nodes of a subject, and tracks the balances that must result. Thread-safe. */
final class PaymentTraffic implements AutoCloseable {
    private static final Duration MAX_CREDIT_DELAY = Duration.ofMinutes(1);
    private static final long POLL_MILLIS = 10;

    private final boolean hasActors;
    private final List<PaymentNode> nodes;
    /** The number of ordinary owners, which is also the id of the merchant. */
    private final int accounts;

    private final AtomicLongArray expected;
    private final LongAdder acknowledged = new LongAdder();
    private final LongAdder completedByReply = new LongAdder();
    private final long earlierCredits = Credits.count();

    /** Starts the subject's nodes in this JVM. */
    PaymentTraffic(Deployment deployment, int accounts) throws InterruptedException, ExecutionException {
        this.accounts = accounts;
        hasActors = deployment.subject().hasActors();
        expected = new AtomicLongArray(accounts + 1);
        nodes = Parallel.map(
                deployment.subject().nodes(),
                node -> hasActors
                        ? new CastyPayments(ActorSystems.start(deployment, node))
                        : new SqlPayments(deployment.url()));
    }

    /** Creates empty storage for a subject in the schema of this URL. */
    static Deployment deploy(Subject subject, String url, Path parent, int accounts) throws IOException, SQLException {
        if (!subject.hasActors()) {
            SqlPayments.createTables(url, accounts);
        }
        return Deployment.create(subject, url, parent);
    }

    /** Makes a payment between random owners. */
    void payAtRandom(int caller, PaymentLoad load) throws SQLException {
        var random = ThreadLocalRandom.current();
        int owners = load == PaymentLoad.CONTENDED ? Math.min(accounts, PaymentLoad.FEW_ACCOUNTS) : accounts;
        int payer = random.nextInt(owners);
        int payee = load == PaymentLoad.MERCHANT ? accounts : (payer + random.nextInt(1, owners)) % owners;
        pay(caller, Payment.of(load, payer, payee));
    }

    /** Lets each account pay the next, which gives each a request id and leaves all balances unchanged. */
    void payInRing() throws InterruptedException, ExecutionException {
        Parallel.map(accounts, payer -> {
            pay(payer, Payment.of(PaymentLoad.TRANSFER, payer, (payer + 1) % accounts));
            return payer;
        });
    }

    private void pay(int caller, Payment payment) throws SQLException {
        nodes.get(caller % nodes.size()).pay(payment);
        for (int owner : payment.owners()) {
            expected.addAndGet(owner, payment.centsFor(owner));
        }
        acknowledged.increment();
        if (!hasActors || !payment.load().isDelivered()) {
            completedByReply.increment();
        }
    }

    /** Returns the number of payments whose payee has been credited. */
    long completed() {
        return completedByReply.sum() + Credits.count() - earlierCredits;
    }

    /** Waits for the credits of all acknowledged payments. If it gives up, an audit reports the missing ones. */
    void awaitCredits() throws InterruptedException {
        long deadline = System.nanoTime() + MAX_CREDIT_DELAY.toNanos();
        while (completed() < acknowledged.sum() && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Returns the balance of each owner that the acknowledged payments imply. */
    List<Long> expectedBalances() {
        return IntStream.range(0, expected.length()).mapToObj(expected::get).toList();
    }

    /** Reads the balance of each owner, and returns how many differ from the given ones. */
    long countWrong(List<Long> balances) throws InterruptedException, ExecutionException {
        List<Long> actual =
                Parallel.map(balances.size(), owner -> nodes.getFirst().balance(owner));
        return IntStream.range(0, balances.size())
                .filter(owner -> !actual.get(owner).equals(balances.get(owner)))
                .count();
    }

    @Override
    public void close() {
        nodes.forEach(PaymentNode::close);
    }
}
