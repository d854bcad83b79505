package dev.casty.benchmarks.replicas;

import dev.casty.benchmarks.fork.Reading;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.MemoryJournal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures rebalancing in a cluster of three nodes that share a JVM and communicate over sockets. A fourth node joins
 * and another leaves while platform threads ask many replicated actors.
 */
final class Moves {
    static final String SHARE = "share";
    static final String JOIN_LONGEST = "join-longest";
    static final String JOIN_FAILED = "join-failed";
    static final String LEAVE_SECONDS = "leave-seconds";
    static final String LEAVE_LONGEST = "leave-longest";
    static final String LEAVE_FAILED = "leave-failed";
    static final String MISSING = "missing";
    static final String BYTES_FEW = "bytes-few";
    static final String BYTES_MANY = "bytes-many";

    private static final int FOUNDERS = 3;
    private static final int FEW = 10;
    private static final int MANY = 1_000_000;
    private static final int FILL_BATCH = 50_000;
    private static final int PUTS = 2_000;
    private static final int MAX_MESSAGE_BYTES = 64 * 1024 * 1024;
    private static final long SETTLE_MILLIS = 2_000;

    private final String[] founders;
    private final List<ClusterSystem> nodes = new ArrayList<>();

    private Moves() throws IOException {
        founders = new String[FOUNDERS];
        for (int each = 0; each < FOUNDERS; each++) {
            try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                founders[each] = "127.0.0.1:" + socket.getLocalPort();
            }
        }
        for (var each : founders) {
            nodes.add(start(Integer.parseInt(each.substring(each.indexOf(':') + 1))));
        }
    }

    private ClusterSystem start(int port) {
        return ClusterSystem.start(ClusterConfig.lan()
                .port(port)
                .seeds(nodes.isEmpty() ? new String[0] : founders)
                .founders(founders)
                .journal(new MemoryJournal())
                .maxMessageBytes(MAX_MESSAGE_BYTES)
                .build());
    }

    /** Takes the number of actors. {@link Replicas} runs this in a separate JVM. */
    public static void main(String[] args) {
        try {
            new Moves().run(Integer.parseInt(args[0]));
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private void run(int actors) throws IOException, InterruptedException {
        measureBytes(BYTES_FEW, FEW);
        measureBytes(BYTES_MANY, MANY);

        var askers = new AskLoad(nodes.getFirst(), actors);
        askers.start();
        nodes.add(start(0));
        var joined = nodes.getLast();
        double share = askers.settledShare(joined.nodeId());
        new Reading(SHARE, share).print();
        var join = askers.takeWorst();
        new Reading(JOIN_LONGEST, join.longestMillis()).print();
        new Reading(JOIN_FAILED, join.failed()).print();

        long startNanos = System.nanoTime();
        nodes.get(1).close();
        new Reading(LEAVE_SECONDS, (System.nanoTime() - startNanos) / 1e9).print();
        Thread.sleep(SETTLE_MILLIS);
        var leave = askers.takeWorst();
        new Reading(LEAVE_LONGEST, leave.longestMillis()).print();
        new Reading(LEAVE_FAILED, leave.failed()).print();
        new Reading(MISSING, askers.stopAndCountLost()).print();
    }

    private void measureBytes(String reading, int entries) throws IOException {
        ShelfRef shelf =
                nodes.getFirst().actor("shelf-" + entries, ShelfRef.spec().scope(ClusterScope.replicas(FOUNDERS)));
        for (int from = 0; from < entries; from += FILL_BATCH) {
            shelf.ask(new Shelf.Fill(from, Math.min(entries, from + FILL_BATCH)));
        }
        long before = loopbackBytes();
        IntStream.range(0, PUTS).forEach(each -> shelf.ask(new Shelf.Put(each % FEW, each + 1)));
        new Reading(reading, (loopbackBytes() - before) / (double) PUTS).print();
    }

    /** Returns the total bytes transferred over the loopback interface, including TCP and IP headers. */
    private static long loopbackBytes() throws IOException {
        var line = Files.readAllLines(Path.of("/proc/net/dev")).stream()
                .map(String::trim)
                .filter(each -> each.startsWith("lo:"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(line.substring("lo:".length()).trim().split(" +", 2)[0]);
    }
}
