package casty.samples.night;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.dashboard.Dashboard;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.commons.io.file.PathUtils;

/** An on-call exercise: starts a five-node shop with five problems, which you can diagnose in the dashboard. */
final class Main implements AutoCloseable {
    private static final int NODES = 5;
    private static final int CARTS = 50;
    private static final int MOST_TRIES = 10;

    private final Path folder;
    private final List<String> addresses = new ArrayList<>();
    private final List<ClusterSystem> nodes = new ArrayList<>();
    private final List<Dashboard> dashboards = new ArrayList<>();
    private int nextPort = ThreadLocalRandom.current().nextInt(18_000, 18_900);

    Main(Path folder) {
        this.folder = folder;
    }

    static void main() throws IOException, InterruptedException {
        if (SmallDisk.hasRunInside(Main.class)) {
            return;
        }
        var folder = Files.createTempDirectory("night-shift");
        try (var shop = new Main(folder)) {
            shop.open();
            IO.println("It is three in the morning, and something is wrong. Look at " + shop.page()
                    + " and press Enter when you have found all five.");
            System.in.read();
        }
        PathUtils.deleteDirectory(folder);
    }

    /** Returns the address of the first node's dashboard, which shows the whole cluster. */
    URI page() {
        return dashboards.getFirst().address();
    }

    /** Starts the cluster and injects the faults. */
    void open() throws IOException, InterruptedException {
        for (int i = 0; i < NODES; i++) {
            addresses.add("127.0.0.1:" + freePort());
            Files.createDirectory(folder(i));
        }
        boolean isSmall = SmallDisk.mount(folder(3));
        for (int i = 0; i < NODES - 1; i++) {
            nodes.add(Node.start(folder(i), addresses.get(i), addresses));
            dashboards.add(Dashboard.start(nodes.getLast()));
        }
        var last = startLast();
        for (int i = 0; i < CARTS; i++) {
            cart(i).ask(new Cart.Add("teapot"));
        }
        last.destroyForcibly().waitFor();
        if (isSmall) {
            SmallDisk.fill(folder(3));
        } else {
            IO.println("There can be no small disk here, so only four things are wrong.");
        }
        breakActors();
        Thread.ofVirtual().start(this::sell);
    }

    @Override
    public void close() {
        dashboards.forEach(Dashboard::close);
        try (var closing = Executors.newVirtualThreadPerTaskExecutor()) {
            nodes.forEach(each -> closing.execute(each::close));
        }
        SmallDisk.unmount(folder(3));
    }

    /** Starts the last node in a child process, so that it can be killed. */
    private Process startLast() throws IOException {
        var command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Node.class.getName(),
                folder(NODES - 1).toString(),
                addresses.getLast()));
        command.addAll(addresses);
        var process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (process.inputReader(StandardCharsets.UTF_8).readLine() == null) {
            throw new IOException("the last node has ended before it was killed");
        }
        return process;
    }

    /** Generates background traffic until the system is closed. */
    private void sell() {
        try {
            for (int i = 0; ; i++) {
                cart(i % CARTS).send(new Cart.Add("pillow"));
                Thread.sleep(200);
            }
        } catch (IllegalStateException | InterruptedException closed) {
            // The system has been closed.
        }
    }

    private CartRef cart(int number) {
        var node = nodes.get(number % nodes.size());
        var till = node.actor("till", TillRef.spec().scope(ClusterScope.cluster()));
        return node.actor("cart-" + number, CartRef.spec(till).scope(ClusterScope.replicas(NODES)));
    }

    private void breakActors() {
        nodes.get(1).actor("office", ClerkRef.spec()).send(new Clerk.Print("a letter"));
        var names = List.of("billing", "stock", "shipping");
        for (int i = 0; i < names.size(); i++) {
            var other = clerk(names.get((i + 1) % names.size()));
            clerk(names.get(i)).send(new Clerk.CheckWith(other));
        }
        pay(cart(7));
    }

    /**
     * Pays with a card that the till can't read. The ask is retried because a node has just been killed, and if that
     * node owned the cart, messages may be lost until the cart has failed over.
     */
    private static void pay(CartRef cart) {
        for (int left = MOST_TRIES; ; left--) {
            try {
                cart.ask(new Cart.Pay("4111"));
                return;
            } catch (AskException e) {
                if (left == 0) {
                    throw e;
                }
            }
        }
    }

    private ClerkRef clerk(String name) {
        return nodes.get(2).actor(name, ClerkRef.spec());
    }

    private Path folder(int node) {
        return folder.resolve("node-" + (node + 1));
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
