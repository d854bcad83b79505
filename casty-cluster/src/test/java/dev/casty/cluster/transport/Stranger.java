package dev.casty.cluster.transport;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A raw socket client that can violate the protocol. */
final class Stranger implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 20_000;

    private final Socket socket;

    private Stranger(Socket socket) {
        this.socket = socket;
    }

    static Stranger connectTo(TestNode node) {
        return connectFrom("127.0.0.1", node);
    }

    /** Connects from another loopback address. */
    static Stranger connectFrom(String own, TestNode node) {
        try {
            var socket = new Socket(
                    InetAddress.getByName("127.0.0.1"), node.peer.address().port(), InetAddress.getByName(own), 0);
            socket.setSoTimeout(PATIENCE_MILLIS);
            return new Stranger(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Connects and completes a valid handshake. */
    static Stranger welcomedBy(TestNode node, int port) {
        return connectTo(node).welcomed(hello(node, port));
    }

    /** Sends the hello and expects it to be accepted. */
    Stranger welcomed(byte[] hello) {
        send(hello);
        if (!(readAnswer() instanceof Answer.Accepted)) {
            throw new IllegalStateException("not welcome");
        }
        return this;
    }

    static byte[] hello(TestNode to, int port) {
        return hello(VersionRange.SPOKEN, "test", new Peer(new NodeAddress("127.0.0.1", port), 99), to.peer.address());
    }

    static byte[] hello(VersionRange versions, String cluster, Peer self, NodeAddress wanted) {
        return greeting(new Hello(versions, cluster, self, 1, wanted, 0, JournalKind.UNKNOWN)::write);
    }

    static byte[] greeting(Consumer<ByteBuf> content) {
        var greeting = Greeting.of(UnpooledByteBufAllocator.DEFAULT, content);
        var bytes = ByteBufUtil.getBytes(greeting);
        greeting.release();
        return bytes;
    }

    static byte[] frame(int length, int lane, int bytes) {
        return ByteBufUtil.getBytes(
                Unpooled.buffer().writeMedium(length).writeByte(lane).writeZero(bytes));
    }

    /** Sends as much as the node accepts. */
    void send(byte... bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException e) {
            // The node has closed the connection, as expected.
        }
    }

    Answer readAnswer() {
        var all = Unpooled.buffer();
        try {
            while (!Greeting.isWhole(all)) {
                int next = socket.getInputStream().read();
                if (next < 0) {
                    throw new IllegalStateException("closed without an answer");
                }
                all.writeByte(next);
            }
            return Answer.read(Greeting.content(all));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the node closes the connection. */
    void awaitEnd() {
        long start = System.nanoTime();
        try {
            while (socket.getInputStream().read() >= 0) {
                // Discard any data.
                if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS)) {
                    throw new AssertionError("the connection is still open");
                }
            }
        } catch (SocketTimeoutException e) {
            throw new AssertionError("the connection is still open", e);
        } catch (IOException e) {
            // A reset also counts as closed.
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
