package dev.casty.cluster.transport.netty;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.JournalKind;
import dev.casty.cluster.transport.handshake.HandshakeFrame;
import dev.casty.cluster.transport.handshake.Hello;
import dev.casty.cluster.transport.handshake.HelloReply;
import dev.casty.cluster.transport.handshake.VersionRange;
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
final class RawClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 20_000;

    private final Socket socket;

    private RawClient(Socket socket) {
        this.socket = socket;
    }

    static RawClient connectTo(TestNode node) {
        return connectFrom("127.0.0.1", node);
    }

    /** Connects from another loopback address. */
    static RawClient connectFrom(String own, TestNode node) {
        try {
            var socket = new Socket(
                    InetAddress.getByName("127.0.0.1"), node.peer.address().port(), InetAddress.getByName(own), 0);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return new RawClient(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Connects and completes a valid handshake. */
    static RawClient acceptedBy(TestNode node, int port) {
        return connectTo(node).handshake(hello(node, port));
    }

    /** Sends the hello and expects it to be accepted. */
    RawClient handshake(byte[] hello) {
        send(hello);
        if (!(readAnswer() instanceof HelloReply.Accepted)) {
            throw new IllegalStateException("not welcome");
        }
        return this;
    }

    static byte[] hello(TestNode to, int port) {
        return hello(
                VersionRange.SUPPORTED, "test", new Peer(new NodeAddress("127.0.0.1", port), 99), to.peer.address());
    }

    static byte[] hello(VersionRange versions, String cluster, Peer self, NodeAddress wanted) {
        return greeting(new Hello(versions, cluster, self, 1, wanted, 0, JournalKind.UNKNOWN)::write);
    }

    static byte[] greeting(Consumer<ByteBuf> content) {
        var greeting = HandshakeFrame.of(UnpooledByteBufAllocator.DEFAULT, content);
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
        } catch (IOException _) {
            // The node has closed the connection, as expected.
        }
    }

    HelloReply readAnswer() {
        var all = Unpooled.buffer();
        try {
            while (!HandshakeFrame.isComplete(all)) {
                int next = socket.getInputStream().read();
                if (next < 0) {
                    throw new IllegalStateException("closed without an answer");
                }
                all.writeByte(next);
            }
            return HelloReply.read(HandshakeFrame.content(all));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the node closes the connection. */
    void awaitClose() {
        long start = System.nanoTime();
        try {
            while (socket.getInputStream().read() >= 0) {
                // Discard any data.
                if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS)) {
                    throw new AssertionError("the connection is still open");
                }
            }
        } catch (SocketTimeoutException e) {
            throw new AssertionError("the connection is still open", e);
        } catch (IOException _) {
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
