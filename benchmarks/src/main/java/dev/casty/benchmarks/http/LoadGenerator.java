package dev.casty.benchmarks.http;

import dev.casty.benchmarks.carts.CartLoad;
import dev.casty.benchmarks.carts.CartTraffic;
import dev.casty.benchmarks.subject.Deployment;
import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.HdrHistogram.Histogram;

/**
 * Sends cart requests from one thread, over connections that are spread evenly across the nodes.
 *
 * <p>At a fixed rate, latency is counted from the time at which a request was due, even if it had to wait for a
 * connection or for this thread. A stalled service therefore can't hide by slowing the load (coordinated omission).
 */
final class LoadGenerator implements AutoCloseable {
    static final int CONNECTIONS = 256;

    private static final double NANOS = 1e9;
    private static final Duration MAX_SILENCE = Deployment.TIMEOUT.plusSeconds(5);

    private final Selector selector;
    private final CartTraffic traffic;
    private final int connections;
    private final Deque<HttpConnection> idle = new ArrayDeque<>();
    private final Histogram latencyNanos = new Histogram(3);
    private long lastActivityNanos;
    private long limitNanos;
    /** The requests of the current trial that have failed or reached the latency limit. */
    private long late;

    private long failed;

    LoadGenerator(List<Integer> ports, int connections, CartTraffic traffic) throws IOException {
        this.traffic = traffic;
        this.connections = connections;
        selector = Selector.open();
        for (int i = 0; i < connections; i++) {
            idle.add(new HttpConnection(selector, ports.get(i % ports.size())));
        }
    }

    /** Keeps a number of requests in flight, and returns the successful responses per second. */
    double closedLoop(CartLoad load, int inFlight, Duration length) throws IOException {
        latencyNanos.reset();
        long startNanos = System.nanoTime();
        while (System.nanoTime() - startNanos < length.toNanos()) {
            while (connections - idle.size() < inFlight) {
                send(load, System.nanoTime());
            }
            receive();
        }
        drain();
        return latencyNanos.getTotalCount() * NANOS / (System.nanoTime() - startNanos);
    }

    /**
     * Sends requests at a fixed rate per second, and returns whether 99% of them succeed within the limit. Gives up as
     * soon as that has become impossible.
     */
    boolean sustains(CartLoad load, double rate, Duration length, Duration limit) throws IOException {
        latencyNanos.reset();
        limitNanos = limit.toNanos();
        late = 0;
        long total = Math.round(rate * length.toNanos() / NANOS);
        long tolerated = total / 100;
        long startNanos = System.nanoTime();
        for (long sent = 0; sent < total && late <= tolerated; ) {
            long dueNanos = startNanos + (long) (sent * NANOS / rate);
            if (!idle.isEmpty() && System.nanoTime() - dueNanos >= 0) {
                send(load, dueNanos);
                sent++;
            } else {
                receive();
            }
        }
        drain();
        return total > 0 && late <= tolerated;
    }

    /** Returns a latency percentile of the last trial. */
    double latencyNanos(double percentile) {
        return (double) latencyNanos.getValueAtPercentile(percentile);
    }

    /** Returns the number of requests that have failed in all trials. */
    long failed() {
        return failed;
    }

    private void send(CartLoad load, long dueNanos) throws IOException {
        idle.remove().send(traffic.next(load), dueNanos);
        lastActivityNanos = System.nanoTime();
    }

    private void drain() throws IOException {
        while (idle.size() < connections) {
            receive();
        }
    }

    /** Handles the responses that arrive within a millisecond. */
    private void receive() throws IOException {
        selector.select(1);
        for (var key : selector.selectedKeys()) {
            var connection = (HttpConnection) Objects.requireNonNull(key.attachment());
            var exchange = connection.read();
            if (exchange != null) {
                record(exchange);
                idle.add(connection);
            }
        }
        selector.selectedKeys().clear();
        if (System.nanoTime() - lastActivityNanos > MAX_SILENCE.toNanos()) {
            throw new IOException("the service has not responded for " + MAX_SILENCE.toSeconds() + " s");
        }
    }

    private void record(HttpConnection.Exchange exchange) {
        lastActivityNanos = System.nanoTime();
        long nanos = lastActivityNanos - exchange.dueNanos();
        if (exchange.succeeded()) {
            traffic.acknowledge(exchange.call());
            latencyNanos.recordValue(nanos);
        } else {
            failed++;
        }
        if (!exchange.succeeded() || nanos >= limitNanos) {
            late++;
        }
    }

    @Override
    public void close() throws IOException {
        try (selector) {
            for (var key : selector.keys()) {
                key.channel().close();
            }
        }
    }
}
