package casty.samples.replicated;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.apache.commons.io.file.PathUtils;

/** Demonstrates failover: kills one of three nodes between orders, and then kills and restarts all three. */
final class Main {
    private static final int CENTS = 250;

    private final Path folder;
    private final List<String> addresses = new ArrayList<>();
    private final List<NodeProcess> nodes = new ArrayList<>();
    private int nextPort = ThreadLocalRandom.current().nextInt(17_000, 17_900);

    private Main(Path folder) throws IOException {
        this.folder = folder;
        for (int i = 0; i < 3; i++) {
            addresses.add("127.0.0.1:" + freePort());
        }
    }

    static void main() throws IOException, InterruptedException {
        var folder = Files.createTempDirectory("replicated-cart");
        new Main(folder).run();
        PathUtils.deleteDirectory(folder); // skipped after a failure, so that the nodes' logs can be inspected
    }

    private void run() throws IOException, InterruptedException {
        startAll();
        var cart = cartOn(2);
        IO.println("a cart lives on node 3, and has " + order(0, cart, 1, 100).orders() + " orders");
        nodes.get(2).kill();
        IO.println("node 3 is killed");
        var total = order(0, cart, 101, 200);
        IO.println("the cart is on another node: " + !total.nodeId().equals(addresses.get(2)));
        IO.println("it has " + total.orders() + " orders, of " + total.cents() + " cents");

        for (var each : nodes) {
            each.kill();
        }
        IO.println("all nodes are killed, and started again");
        startAll();
        total = order(1, cart, 201, 201);
        IO.println("the cart has " + total.orders() + " orders, of " + total.cents() + " cents");
        if (System.getenv("DASHBOARD") != null) {
            System.err.println("The nodes go on until you press Enter.");
            System.in.read();
        }
        for (var each : nodes) {
            each.close();
        }
    }

    private void startAll() throws IOException {
        nodes.clear();
        for (var each : addresses) {
            nodes.add(new NodeProcess(folder.resolve("node-" + addresses.indexOf(each)), each, addresses));
        }
        for (var each : nodes) {
            each.awaitReady();
        }
    }

    /** Places the orders numbered {@code first} to {@code last} through the given node, one at a time. */
    private Cart.Total order(int node, String cart, int first, int last) throws IOException {
        for (int i = first; i < last; i++) {
            nodes.get(node).order(cart, new Cart.Order("order-" + i, CENTS));
        }
        return nodes.get(node).order(cart, new Cart.Order("order-" + last, CENTS));
    }

    /** Finds a cart that the given node owns, by placing order 1 in one cart after another. */
    private String cartOn(int number) throws IOException {
        for (var name : IntStream.range(0, 1000).mapToObj(i -> "c" + i).toList()) {
            if (order(0, name, 1, 1).nodeId().equals(addresses.get(number))) {
                return name;
            }
        }
        throw new IllegalStateException("no cart lives on node " + (number + 1) + ", of 1,000");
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
}
