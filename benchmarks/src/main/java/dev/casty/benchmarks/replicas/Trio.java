package dev.casty.benchmarks.replicas;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** A cluster of three processes that runs one replicated actor. */
final class Trio implements AutoCloseable {
    private static final int NODES = 3;
    private static final int POLL_MILLIS = 200;
    /** The actor counts as settled once this many consecutive polls find it on the same node. */
    private static final int SETTLED = 5;

    private final NodeFailure loss;
    private final Path folder;
    private final List<String> addresses = new ArrayList<>();
    private final List<NodeProcess> nodes = new ArrayList<>();

    Trio(NodeFailure loss, Path folder) throws IOException {
        this.loss = loss;
        this.folder = folder;
        for (int node = 0; node < NODES; node++) {
            try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                addresses.add("127.0.0.1:" + socket.getLocalPort());
            }
        }
        for (var each : addresses) {
            nodes.add(new NodeProcess(loss, folder, each, addresses));
        }
        for (var each : nodes) {
            each.await(TrioNode.READY);
        }
    }

    private record Answer(long nanos, String owner) {}

    private Answer ask(int node) throws IOException {
        nodes.get(node).send(TrioNode.ASK);
        return answer(node);
    }

    private Answer answer(int node) throws IOException {
        var words = nodes.get(node).await(TrioNode.ANSWERED).split(" ", 2);
        return new Answer(Long.parseLong(words[0]), words[1]);
    }

    /** Fails the actor's node and restarts it. Returns the time from the failure until another node got a reply. */
    Duration failOver() throws IOException, InterruptedException {
        int owner = addresses.indexOf(settledOwner());
        int other = (owner + 1) % NODES;
        // Randomize the failure's timing relative to the cluster's periodic tasks.
        Thread.sleep(ThreadLocalRandom.current().nextInt(1_000));
        long lost = System.nanoTime();
        if (loss.isSilent()) {
            nodes.get(owner).suspend();
        } else {
            nodes.get(owner).kill();
        }
        var elapsed = Duration.ofNanos(ask(other).nanos() - lost);
        nodes.get(owner).kill();
        nodes.set(owner, new NodeProcess(loss, folder, addresses.get(owner), addresses));
        nodes.get(owner).await(TrioNode.READY);
        return elapsed;
    }

    /** Waits until all nodes know each other and the actor has stopped moving, and returns its owner. */
    private String settledOwner() throws IOException, InterruptedException {
        var owner = "";
        for (int same = 0; same < SETTLED; ) {
            Thread.sleep(POLL_MILLIS);
            var now = ask(0).owner();
            same = now.equals(owner) && allNodesJoined() ? same + 1 : 0;
            owner = now;
        }
        return owner;
    }

    private boolean allNodesJoined() throws IOException {
        for (var each : nodes) {
            each.send(TrioNode.COUNT);
            if (Integer.parseInt(each.await(TrioNode.COUNT)) != NODES) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        for (var each : nodes) {
            each.kill();
        }
    }
}
