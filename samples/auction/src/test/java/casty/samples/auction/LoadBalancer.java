package casty.samples.auction;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A TCP proxy that passes each connection to the first of its ports that is open. */
final class LoadBalancer implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    private final int[] ports;

    LoadBalancer(int... ports) throws IOException {
        this.ports = ports;
        Thread.startVirtualThread(this::accept);
    }

    Client client() {
        return new Client(server.getLocalPort());
    }

    private void accept() {
        try {
            while (true) {
                forward(server.accept());
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void forward(Socket client) throws IOException {
        for (int port : ports) {
            try {
                var backend = new Socket(server.getInetAddress(), port);
                Thread.startVirtualThread(() -> copy(client, backend));
                Thread.startVirtualThread(() -> copy(backend, client));
                return;
            } catch (IOException down) {
                // Try the next port.
            }
        }
        client.close();
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException lost) {
            // Closing both sockets passes the failure on.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
