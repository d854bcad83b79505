package dev.casty.benchmarks.subject;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;

/**
 * Adds a network's latency to the round trips of this JVM's database connections. The driver gets its sockets from here,
 * because a proxy would take CPU time from the subjects, and more from those that make more round trips.
 */
public final class DistantDatabase extends SocketFactory {
    /** The parameter that makes a JDBC URL use this factory. */
    public static final String URL_PARAMETER = "socketFactory=" + DistantDatabase.class.getName();

    private static volatile long roundTripNanos;

    /** Called by the driver. */
    public DistantDatabase() {}

    /** Applies to open connections too. */
    public static void setRoundTrip(Duration time) {
        roundTripNanos = time.toNanos();
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new DelayedRequests(super.getOutputStream());
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw unused();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw unused();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw unused();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
        throw unused();
    }

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("the driver connects its sockets itself");
    }

    /** Delays the first bytes after each flush, since the driver flushes only when it is about to wait for a response. */
    private static final class DelayedRequests extends FilterOutputStream {
        private boolean isInRequest;

        DelayedRequests(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int value) throws IOException {
            beginRequest();
            out.write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            beginRequest();
            out.write(bytes, offset, length);
        }

        @Override
        public void flush() throws IOException {
            isInRequest = false;
            out.flush();
        }

        private void beginRequest() {
            long nanos = isInRequest ? 0 : roundTripNanos;
            isInRequest = true;
            // A park may return early.
            for (long end = System.nanoTime() + nanos; nanos > 0; nanos = end - System.nanoTime()) {
                LockSupport.parkNanos(nanos);
            }
        }
    }
}
