package dev.casty.tests.rollout.conversion;

import dev.casty.depth.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/** A cluster of processes on one database, behind a load balancer. Any thread may ask; one replaces the nodes. */
final class Service implements AutoCloseable {
    /** Only ends a hang. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final String clusterId = UUID.randomUUID().toString();
    private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final Path holds;
    private final String url;
    private int starts;

    Service(Path folder, String url) throws IOException {
        this.folder = folder;
        this.url = url;
        holds = Files.createDirectory(folder.resolve("holds"));
    }

    List<NodeProcess> nodes() {
        return List.copyOf(nodes);
    }

    void start(Version version) throws IOException {
        var name = version.style() + "-" + ++starts;
        var process = Jvm.of(version.classPath(), "bank.Node", "-Dbank.node=" + name, "-Dbank.holds=" + holds)
                .command(clusterId, url)
                .redirectError(folder.resolve(name + ".log").toFile())
                .start();
        var node = new NodeProcess(name, process);
        try {
            node.awaitStart();
        } catch (RuntimeException | AssertionError e) {
            node.kill();
            throw e;
        }
        nodes.add(node);
    }

    void replace(NodeProcess node, Version version) throws IOException, InterruptedException {
        node.leave();
        nodes.remove(node);
        start(version);
    }

    /** Asks a random node, and repeats the request while its outcome is unknown, as a client would. */
    Reply ask(Request request) {
        long start = System.nanoTime();
        while (System.nanoTime() - start < TIMEOUT.toNanos()) {
            var all = nodes();
            var reply = all.get(ThreadLocalRandom.current().nextInt(all.size())).ask(request);
            if (reply.isPresent()) {
                return reply.get();
            }
        }
        throw new AssertionError("no node has answered " + request);
    }

    /** Lets the handler of the delivery or reminder with this id fail, so that it stays pending. */
    void hold(String id) throws IOException {
        Files.createFile(holds.resolve(id));
    }

    void release(String id) throws IOException {
        Files.delete(holds.resolve(id));
    }

    @Override
    public void close() {
        nodes.forEach(NodeProcess::kill);
    }
}
