package dev.casty.cluster.transport.netty;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** A raw TLS client that can violate the protocol. */
final class RawTlsClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final int RECORD_BYTES = 20_000;

    private final SSLSocket socket;

    RawTlsClient(SslContext context, String version, TestNode node) {
        try {
            var plain = new Socket(
                    InetAddress.getLoopbackAddress(), node.peer.address().port());
            plain.setSoTimeout(TIMEOUT_MILLIS);
            var sockets = ((JdkSslContext) context).context().getSocketFactory();
            socket = (SSLSocket) sockets.createSocket(plain, "127.0.0.1", plain.getPort(), true);
            socket.setEnabledProtocols(new String[] {version});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a TLS ClientHello. */
    static byte[] firstFlight(SslContext context) throws SSLException {
        var engine = context.newEngine(ByteBufAllocator.DEFAULT);
        engine.beginHandshake();
        var bytes = ByteBuffer.allocate(RECORD_BYTES);
        engine.wrap(ByteBuffer.allocate(0), bytes);
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    /** Handshakes and sends as far as the node allows, then waits until it closes the connection. */
    void sendAndAwaitEnd(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            while (socket.getInputStream().read() >= 0) {
                // Discard any data.
            }
        } catch (SocketTimeoutException e) {
            throw new AssertionError("the connection is still open", e);
        } catch (IOException _) {
            // The node refused the connection.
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
