package casty.samples.checkout;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Runs the shop on three nodes and kills each at random times, so that sometimes all of them are down. */
final class ThreeNodes {
    private static final int NODES = 3;
    private static final int MOST_MILLIS = 5_000;

    private final Path folder;
    private final Bank bank;
    private final List<String> addresses = new ArrayList<>();
    private int nextPort = ThreadLocalRandom.current().nextInt(19_000, 19_900);

    ThreeNodes(Path folder, Bank bank) throws IOException {
        this.folder = folder;
        this.bank = bank;
        for (int node = 0; node < NODES; node++) {
            addresses.add("127.0.0.1:" + freePort());
        }
    }

    /** Avoids port 0, because the OS could give an ephemeral port to another program while the node is down. */
    private int freePort() throws IOException {
        while (true) {
            try (var socket = new ServerSocket(nextPort++, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException inUse) {
                // try the next port
            }
        }
    }

    void run(int kills) throws InterruptedException, ExecutionException {
        var processes = IntStream.range(0, NODES).mapToObj(this::process).toList();
        var left = new AtomicInteger(kills);
        together(node -> {
            while (left.getAndDecrement() > 0) {
                processes.get(node).runAndKill();
            }
            return node;
        });
        IO.println("nodes of the shop were killed " + kills + " times");
        var systems = together(node -> ShopNode.start(journal(node), addresses.get(node), addresses));
        try {
            var books = new Books(systems.getFirst());
            books.compare(processes, bank);
            IO.println(books);
        } finally {
            together(node -> {
                systems.get(node).close();
                return node;
            });
        }
    }

    private Path journal(int node) {
        return folder.resolve("node-" + (node + 1));
    }

    private ShopProcess process(int node) {
        var more = new ArrayList<>(List.of(addresses.get(node)));
        more.addAll(addresses);
        return new ShopProcess(ShopNode.class, journal(node), node, MOST_MILLIS, more);
    }

    private interface Work<T> {
        T on(int node) throws Exception;
    }

    /** Runs a task for each node concurrently, and returns the results. */
    private static <T> List<T> together(Work<T> work) throws InterruptedException, ExecutionException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = new ArrayList<T>();
            var all = IntStream.range(0, NODES)
                    .<Callable<T>>mapToObj(node -> () -> work.on(node))
                    .toList();
            for (var each : threads.invokeAll(all)) {
                results.add(each.get());
            }
            return results;
        }
    }
}
