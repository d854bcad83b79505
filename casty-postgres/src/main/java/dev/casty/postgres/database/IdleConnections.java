package dev.casty.postgres.database;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps connections between two uses, but only briefly. A firewall or a load balancer may forget an idle connection
 * without telling either end, and its next use would then hang until a timeout. Thread-safe.
 *
 * @param <T> the type of the connections
 */
public final class IdleConnections<T> implements AutoCloseable {
    static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Consumer<T> closer;
    private final LongSupplier nanoTime;

    /** The most recently used connection is first. */
    private final Deque<Idle<T>> idle = new ConcurrentLinkedDeque<>();

    private volatile boolean isClosed;

    private record Idle<T>(T connection, long sinceNanos) {}

    /** The closer must not wait for the server. */
    public IdleConnections(Consumer<T> closer, LongSupplier nanoTime) {
        this.closer = closer;
        this.nanoTime = nanoTime;
    }

    /** Returns a connection that was used recently, or null if there is none. */
    public @Nullable T take() {
        closeExpired();
        var newest = idle.pollFirst();
        return newest == null ? null : newest.connection();
    }

    public void add(T connection) {
        idle.addFirst(new Idle<>(connection, nanoTime.getAsLong()));
        closeExpired();
    }

    /** Closes the connections that are idle now. */
    public void clear() {
        for (var each = idle.pollLast(); each != null; each = idle.pollLast()) {
            closer.accept(each.connection());
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    private void closeExpired() {
        for (var oldest = idle.peekLast();
                oldest != null && (isClosed || nanoTime.getAsLong() - oldest.sinceNanos() > MAX_IDLE_NANOS);
                oldest = idle.peekLast()) {
            if (idle.removeLastOccurrence(oldest)) {
                closer.accept(oldest.connection());
            }
        }
    }

    /** Closes the idle connections, and any that are added later. */
    @Override
    public void close() {
        isClosed = true;
        closeExpired();
    }
}
