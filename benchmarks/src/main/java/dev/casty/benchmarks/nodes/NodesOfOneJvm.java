package dev.casty.benchmarks.nodes;

import com.sun.management.OperatingSystemMXBean;
import dev.casty.benchmarks.fork.Heap;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Spread;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Measures the startup cost, idle cost and first-ask latency of a development cluster of a given size. */
final class NodesOfOneJvm {
    static final String START = "start-seconds";
    static final String START_CPU = "start-cpu-seconds";
    static final String IDLE = "idle-cores";
    static final String FIRST_ASK = "first-ask-millis";
    static final String HEAP = "heap-megabytes";
    static final String CONNECTIONS = "connections";

    /** The names of the readings, in the order in which they are printed. */
    static final List<String> READINGS = List.of(START, START_CPU, IDLE, HEAP, CONNECTIONS, FIRST_ASK);

    private static final double NANOS = 1e9;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double MEGABYTE = 1e6;
    private static final int ACTORS = 200;
    private static final long SETTLE_MILLIS = 5_000;
    private static final long IDLE_MILLIS = 10_000;

    private NodesOfOneJvm() {}

    /** Takes the number of nodes. {@link ClusterSizes} runs this in a separate JVM. */
    public static void main(String[] args) {
        try {
            measure(Integer.parseInt(args[0]));
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void measure(int size) throws InterruptedException, IOException {
        // Load the classes first, because that cost is the same for one node as for a hundred.
        DevelopmentCluster.start(2).close();
        long empty = Heap.used();

        long startNanos = System.nanoTime();
        long before = cpuNanos();
        var cluster = DevelopmentCluster.start(size);
        new Reading(START, (System.nanoTime() - startNanos) / NANOS).print();
        new Reading(START_CPU, (cpuNanos() - before) / NANOS).print();

        Thread.sleep(SETTLE_MILLIS);
        new Reading(IDLE, idleCores()).print();
        new Reading(HEAP, (Heap.used() - empty) / MEGABYTE).print();
        new Reading(CONNECTIONS, connections()).print();
        new Reading(FIRST_ASK, firstAskMillis(cluster)).print();
    }

    private static double idleCores() throws InterruptedException {
        long startNanos = System.nanoTime();
        long before = cpuNanos();
        Thread.sleep(IDLE_MILLIS);
        return (cpuNanos() - before) / (double) (System.nanoTime() - startNanos);
    }

    /** Returns the CPU time of this JVM, which, unlike elapsed time, barely depends on background load. */
    private static long cpuNanos() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }

    /** Counts connections. Both sockets of each connection are in this process. */
    private static long connections() throws IOException {
        try (var open = Files.list(Path.of("/proc/self/fd"))) {
            return open.filter(NodesOfOneJvm::isSocket).count() / 2;
        }
    }

    private static boolean isSocket(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
        } catch (IOException _) {
            return false; // closed after the folder was listed
        }
    }

    private static double firstAskMillis(DevelopmentCluster cluster) {
        var spread = new Spread();
        for (int each = 0; each < ACTORS; each++) {
            long startNanos = System.nanoTime();
            GreeterRef greeter = cluster.node(each % cluster.size())
                    .actor("greeter-" + each, GreeterRef.spec().scope(ClusterScope.cluster()));
            greeter.ask(new Greeter.Greet(each));
            spread.add((System.nanoTime() - startNanos) / NANOS_PER_MILLI);
        }
        return spread.median();
    }
}
