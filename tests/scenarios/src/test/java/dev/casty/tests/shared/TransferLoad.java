package dev.casty.tests.shared;

import static org.awaitility.Awaitility.await;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Clients that transfer money between random wallets through every node, until they are closed. */
final class TransferLoad implements AutoCloseable {
    static final int WALLETS = 20;

    private static final AtomicLong IDS = new AtomicLong();
    private static final int CLIENTS_PER_NODE = 2;
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_PAUSE_MILLIS = 40;

    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<Thread> clients;
    private volatile boolean isClosed;

    TransferLoad(List<ClusterSystem> nodes) {
        clients = nodes.stream()
                .flatMap(node -> Collections.nCopies(CLIENTS_PER_NODE, node).stream())
                .map(node -> Thread.startVirtualThread(() -> run(node)))
                .toList();
    }

    static AuditedWalletRef wallet(ClusterSystem node, int number) {
        return node.actor("wallet-" + number, AuditedWalletRef.spec().scope(ClusterScope.cluster()));
    }

    private void run(ClusterSystem node) {
        var random = ThreadLocalRandom.current();
        while (!isClosed) {
            var transfer = new AuditedWallet.Transfer(
                    IDS.incrementAndGet(), wallet(node, random.nextInt(WALLETS)), random.nextInt(1, 100));
            try {
                wallet(node, random.nextInt(WALLETS)).ask(transfer, ASK_TIMEOUT);
                acknowledged.add(transfer.id());
            } catch (AskException outcomeUnknown) {
                // The transfer may or may not take place, but not in part.
            }
            LockSupport.parkNanos(
                    Duration.ofMillis(random.nextInt(MAX_PAUSE_MILLIS)).toNanos());
        }
    }

    /** Waits until this many further transfers have been acknowledged. */
    void awaitMore(int count) {
        int target = acknowledged.size() + count;
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> acknowledged.size() >= target);
    }

    Set<Long> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    @Override
    public void close() {
        isClosed = true;
        await().atMost(Duration.ofMinutes(1)).until(() -> clients.stream().noneMatch(Thread::isAlive));
    }
}
