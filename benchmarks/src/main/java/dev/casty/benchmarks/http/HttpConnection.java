package dev.casty.benchmarks.http;

import dev.casty.benchmarks.carts.CartTraffic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking keep-alive connection with at most one request in flight. It understands only the responses of
 * {@link CartApplication}, because a general HTTP client would take CPU time from the service under test.
 */
final class HttpConnection {
    private static final String LENGTH = "\r\ncontent-length: ";
    private static final String END_OF_HEADERS = "\r\n\r\n";
    private static final int MAX_RESPONSE_BYTES = 1_024;

    private final Selector selector;
    private final int port;
    private final byte[] received = new byte[MAX_RESPONSE_BYTES];
    private final ByteBuffer response = ByteBuffer.wrap(received);
    private SocketChannel channel;
    private CartTraffic.@Nullable Call call;
    private long dueNanos;

    /** A finished request, and the time at which it should have been sent. */
    record Exchange(CartTraffic.Call call, long dueNanos, boolean succeeded) {}

    HttpConnection(Selector selector, int port) throws IOException {
        this.selector = selector;
        this.port = port;
        channel = connect();
    }

    private SocketChannel connect() throws IOException {
        var opened = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
        opened.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
        return opened;
    }

    void send(CartTraffic.Call next, long nextDueNanos) throws IOException {
        call = next;
        dueNanos = nextDueNanos;
        var request = (next.isChange() ? "POST" : "GET") + " /carts/"
                + next.cart().key() + "/items HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n";
        if (channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII))) < request.length()) {
            throw new IOException("a request did not fit into the empty socket buffer");
        }
    }

    /** Reads the available bytes, and returns the exchange if they complete it. Reconnects after an error response. */
    @Nullable
    Exchange read() throws IOException {
        if (channel.read(response) < 0) {
            return finish(false);
        }
        var text = new String(received, 0, response.position(), StandardCharsets.US_ASCII).toLowerCase(Locale.ROOT);
        int headers = text.indexOf(END_OF_HEADERS);
        if (headers < 0) {
            return null;
        }
        int field = text.indexOf(LENGTH);
        if (field < 0 || !text.startsWith("http/1.1 200")) {
            return finish(false);
        }
        int digits = field + LENGTH.length();
        int length = Integer.parseInt(text, digits, text.indexOf('\r', digits), 10);
        return text.length() < headers + END_OF_HEADERS.length() + length ? null : finish(true);
    }

    private @Nullable Exchange finish(boolean succeeded) throws IOException {
        var exchange = call == null ? null : new Exchange(call, dueNanos, succeeded);
        call = null;
        response.clear();
        if (!succeeded) {
            channel.close();
            channel = connect();
        }
        return exchange;
    }
}
