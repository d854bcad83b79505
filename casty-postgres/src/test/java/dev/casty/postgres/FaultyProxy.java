package dev.casty.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** A TCP proxy between the journal and its database that injects network faults. */
final class FaultyProxy implements AutoCloseable {
    private final ServerSocket listener;
    private final String url;
    private final int port;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger responses = new AtomicInteger();
    private final AtomicLong responseBytes = new AtomicLong();
    private final Set<Socket> silent = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytesUntilSilence = new AtomicLong(Long.MAX_VALUE);
    private final Map<Socket, Long> bytesSent = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean dropsNextResponse;
    private final AtomicReference<Panic> panic = new AtomicReference<>();

    /** The client connection whose next commit is reported as a panic. */
    private volatile Socket doomed;

    private record Panic(String payload, String sqlState) {}

    /** Starts a proxy for the server with this JDBC URL. */
    FaultyProxy(String url) {
        this.url = url;
        port = URI.create(url.substring("jdbc:".length())).getPort();
        try {
            listener = new ServerSocket();
            listener.setReceiveBufferSize(1 << 16);
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofPlatform().daemon().start(this::accept);
    }

    /** Returns the JDBC URL that leads through this proxy. */
    String url() {
        return url.replace(":" + port + "/", ":" + listener.getLocalPort() + "/");
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                var client = listener.accept();
                var server = new Socket(InetAddress.getLoopbackAddress(), port);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                sockets.addAll(List.of(client, server));
                Thread.ofPlatform().daemon().start(() -> copy(client, server, false));
                Thread.ofPlatform().daemon().start(() -> copy(server, client, true));
            } catch (IOException _) {
                // The proxy or the server is closed.
            }
        }
    }

    private void copy(Socket from, Socket to, boolean isResponse) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            var buffer = new byte[1 << 16];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                if (silent.contains(from) || !isResponse && isCutBy(from, read)) {
                    // Stop reading without closing either side.
                    closed.await();
                    return;
                }
                if (isResponse && dropsNextResponse) {
                    // The server has executed the request, but the client never learns of it.
                    dropsNextResponse = false;
                    return;
                }
                if (panic.get() != null && panics(from, to, new String(buffer, 0, read, ISO_8859_1))) {
                    return;
                }
                if (isResponse) {
                    responses.incrementAndGet();
                    responseBytes.addAndGet(read);
                }
                out.write(buffer, 0, read);
            }
        } catch (IOException | InterruptedException _) {
            // One side has disconnected.
        }
    }

    /** Returns whether the bytes confirm the doomed commit, in which case the client has received an error instead. */
    private boolean panics(Socket from, Socket to, String bytes) throws IOException {
        var planned = panic.get();
        if (doomed == null && planned != null && bytes.contains(planned.payload())) {
            doomed = from;
        }
        if (to != doomed || planned == null || !bytes.contains("COMMIT\0")) {
            return false;
        }
        panic.set(null);
        var fields = ("SPANIC\0C" + planned.sqlState() + "\0Mcould not flush the log\0\0").getBytes(ISO_8859_1);
        var message = ByteBuffer.allocate(5 + fields.length)
                .put((byte) 'E')
                .putInt(4 + fields.length)
                .put(fields);
        to.getOutputStream().write(message.array());
        return true;
    }

    /** Lets the transaction with this payload commit, and then reports a panic of the server and disconnects. */
    void panicAfterCommitOf(String payload, String sqlState) {
        panic.set(new Panic(payload, sqlState));
    }

    boolean hasPanicked() {
        return doomed != null && panic.get() == null;
    }

    private boolean isCutBy(Socket client, int bytes) {
        long limit = bytesUntilSilence.get();
        return limit != Long.MAX_VALUE
                && bytesSent.merge(client, (long) bytes, Long::sum) > limit
                && bytesUntilSilence.compareAndSet(limit, Long.MAX_VALUE);
    }

    /** Silences the first connection that sends this many more bytes to the server. Call at most once. */
    void silenceAfter(long bytes) {
        bytesUntilSilence.set(bytes);
    }

    /** Silences all current connections, as a firewall does that has forgotten them. New ones work. */
    void silenceAll() {
        silent.addAll(sockets);
    }

    /** Returns the number of connections that have been opened. */
    int connections() {
        return sockets.size() / 2;
    }

    /** Drops the next response and closes its connection. */
    void dropNextResponse() {
        dropsNextResponse = true;
    }

    boolean hasDroppedResponse() {
        return !dropsNextResponse;
    }

    /** Returns the approximate number of responses; a large one counts several times. */
    int responses() {
        return responses.get();
    }

    /** Returns the number of bytes that the server has sent. */
    long responseBytes() {
        return responseBytes.get();
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            listener.close();
            for (var each : sockets) {
                each.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
