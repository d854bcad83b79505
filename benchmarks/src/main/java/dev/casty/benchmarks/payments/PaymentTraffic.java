package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.subject.ActorSystems;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Parallel;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;

/** Makes payments on all nodes of a subject, and tracks the balances that must result. Thread-safe. */
final class PaymentTraffic implements AutoCloseable {
    private static final Duration MAX_CREDIT_DELAY = Duration.ofMinutes(1);
    private static final long POLL_MILLIS = 50;

    private final boolean hasActors;
    private final List<PaymentNode> nodes;
    private final ExpectedBalances expected;
    private final LongAdder acknowledged = new LongAdder();
    private final LongAdder completedByReply = new LongAdder();
    private final long earlierCredits = Credits.count();

    /** Starts the subject's nodes in this JVM. */
    PaymentTraffic(Deployment deployment, int accounts) throws InterruptedException, ExecutionException {
        hasActors = deployment.subject().hasActors();
        expected = new ExpectedBalances(accounts + 1);
        nodes = Parallel.map(
                deployment.subject().nodes(),
                node -> hasActors
                        ? new CastyPayments(ActorSystems.start(deployment, node))
                        : new SqlPayments(deployment.url(), deployment.subject() == Subject.UPSERT));
    }

    /** Creates empty storage for a subject in the schema of this URL. */
    static Deployment deploy(Subject subject, String url, Path parent, int accounts) throws IOException, SQLException {
        if (!subject.hasActors()) {
            SqlPayments.createTables(url, accounts);
        }
        return Deployment.create(subject, url, parent);
    }

    /** Makes a payment between random owners below {@code accounts}, which is also the id of the merchant. */
    void payAtRandom(int caller, PaymentLoad load, int accounts) throws SQLException {
        var random = ThreadLocalRandom.current();
        int payer = random.nextInt(accounts);
        int payee = load == PaymentLoad.MERCHANT ? accounts : (payer + random.nextInt(1, accounts)) % accounts;
        pay(caller, Payment.of(load, payer, payee));
    }

    /** Lets each account pay the next, which gives each a request id. Only deposits change the balances. */
    void payInRing(PaymentLoad load, int accounts) throws InterruptedException, ExecutionException {
        Parallel.map(accounts, payer -> {
            pay(payer, Payment.of(load, payer, (payer + 1) % accounts));
            return payer;
        });
    }

    private void pay(int caller, Payment payment) throws SQLException {
        nodes.get(caller % nodes.size()).pay(payment);
        expected.add(payment);
        acknowledged.increment();
        if (!hasActors || !payment.load().isDelivered()) {
            completedByReply.increment();
        }
    }

    /** Returns the number of payments whose payee has been credited. */
    long completed() {
        return completedByReply.sum() + Credits.count() - earlierCredits;
    }

    /** Waits until the outstanding credits are committed, and returns the number of wrong balances. */
    long audit(Connection database) throws InterruptedException, ExecutionException, SQLException {
        long deadline = System.nanoTime() + MAX_CREDIT_DELAY.toNanos();
        while (true) {
            boolean isCredited = completed() >= acknowledged.sum();
            long wrong = expected.countWrongAccounts(node(), database);
            if ((isCredited && wrong == 0) || System.nanoTime() - deadline > 0) {
                return wrong + expected.countWrongWallets(node());
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    ExpectedBalances expected() {
        return expected;
    }

    PaymentNode node() {
        return nodes.getFirst();
    }

    /** Stops all nodes at once, so that they don't take over each other's actors. */
    @Override
    public void close() {
        var closings = nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::close, Thread.ofPlatform()::start))
                .toList();
        closings.forEach(CompletableFuture::join);
    }
}
