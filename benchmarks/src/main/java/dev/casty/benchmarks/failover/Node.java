package dev.casty.benchmarks.failover;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.postgres.PostgresJournal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A node of the cluster in a process of its own, which ends when the benchmark does. */
record Node(RunningJvm jvm, String nodeId) {
    private static final List<String> OPTIONS = List.of("-Xmx200m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** Joins the cluster, and reports the node's id as the name of a reading. */
    public static void main(String[] arguments) throws IOException {
        try (var system = join(arguments[0], arguments[1])) {
            new Reading(system.nodeId(), 0).print();
            ParentJvm.nextCommand();
        }
    }

    /** Starts a node in this process. */
    static ClusterSystem join(String preset, String url) {
        var config = preset.equals("local") ? ClusterConfig.local() : ClusterConfig.lan();
        return ClusterSystem.start(
                config.port(0).journal(PostgresJournal.at(url)).build());
    }

    /** Starts several processes at once, and waits until their nodes have joined the cluster. */
    static List<Node> start(String name, int count, String preset, String url)
            throws IOException, InterruptedException {
        var jvms = new ArrayList<RunningJvm>();
        for (int i = 0; i < count; i++) {
            jvms.add(new ForkedJvm(name + "-" + i, OPTIONS, Node.class, List.of(preset, url), START_TIMEOUT).start());
        }
        var nodes = new ArrayList<Node>();
        for (var jvm : jvms) {
            nodes.add(new Node(jvm, jvm.await().readings().getFirst().name()));
        }
        return nodes;
    }

    void kill() {
        jvm.close();
    }
}
