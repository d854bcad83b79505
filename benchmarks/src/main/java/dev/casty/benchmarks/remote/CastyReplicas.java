package dev.casty.benchmarks.remote;

import dev.casty.AskException;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.benchmarks.workload.Scenario;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.MemoryJournal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;

/**
 * A scenario with three cluster nodes in separate JVMs. A platform thread on one node asks an actor on another, whose
 * changes are acknowledged once two of the three nodes have them in memory.
 */
final class CastyReplicas implements Scenario {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Traffic traffic;
    private final OtherProcess third;
    private final ClusterSystem node;
    private final LedgerRef ledger;

    CastyReplicas(Traffic traffic, String second, String heap) throws IOException {
        this.traffic = traffic;
        third = new OtherProcess(ServerKind.REPLICA, heap, second);
        node = start(0, second, second);
        ledger = ledgerOn(second);
    }

    private static ClusterSystem start(int port, String founder, String... seeds) {
        return ClusterSystem.start(ClusterConfig.local()
                .port(port)
                .seeds(seeds)
                .founders(founder)
                .journal(new MemoryJournal())
                .build());
    }

    /** Starts the founder in the second process and returns its address. */
    static String startFounder() throws IOException {
        int port;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        return start(port, "127.0.0.1:" + port).address().toString();
    }

    /** Starts the node in the third process and returns its address. */
    static String join(String second) {
        return start(0, second, second).address().toString();
    }

    /** Returns an actor on the given node. Placement depends on the name, so this tries names until one matches. */
    private LedgerRef ledgerOn(String address) {
        long startNanos = System.nanoTime();
        for (int number = 0; System.nanoTime() - startNanos < TIMEOUT.toNanos(); number++) {
            LedgerRef found = node.actor("ledger-" + number, LedgerRef.spec().scope(ClusterScope.replicas(3)));
            try {
                if (found.ask(new Ledger.Where()).equals(address)) {
                    return found;
                }
            } catch (AskException _) {
                // The cluster is still forming.
            }
        }
        throw new IllegalStateException("after " + TIMEOUT + " no actor runs on " + address);
    }

    @Override
    public long run(long size) {
        return traffic == Traffic.ONE
                ? one(size)
                : AskWindow.ask(Traffic.IN_FLIGHT, size, _ -> ledger.askAsync(new Ledger.Add(1)));
    }

    private long one(long size) {
        long sum = 0;
        for (long i = 0; i < size; i++) {
            sum += ledger.ask(new Ledger.Add(1));
        }
        return sum;
    }

    @Override
    public void close() {
        node.close();
        third.close();
    }
}
