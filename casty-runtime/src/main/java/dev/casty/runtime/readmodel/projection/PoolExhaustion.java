package dev.casty.runtime.readmodel.projection;

import dev.casty.runtime.time.Clock;
import dev.casty.stream.ProjectionTransactions;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Detects the deadlock in which the callers of {@code await} hold all connections of the pool that a projection needs, and
 * ends it by refusing one of them. Thread-safe.
 */
final class PoolExhaustion {
    /** Gives another process the time to advance the projection. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Clock clock;

    /** Counts the callers for all projections, since these share the application's pool. */
    private final AtomicInteger holders = new AtomicInteger();

    PoolExhaustion(Clock clock) {
        this.clock = clock;
    }

    /** Registers the calling thread. {@code transactions} is null unless the projection uses the application's pool. */
    Waiter register(String projection, @Nullable ProjectionTransactions transactions) {
        return new Waiter(projection, transactions != null && transactions.holdsConnection() ? transactions : null);
    }

    /** One call of {@code await}. */
    final class Waiter implements AutoCloseable {
        private final String projection;
        private final int poolSize;
        private boolean isHolder;
        private long position = -1;
        private long sinceNanos;

        private Waiter(String projection, @Nullable ProjectionTransactions held) {
            this.projection = projection;
            poolSize = held == null ? Integer.MAX_VALUE : held.poolSize();
            isHolder = held != null;
            if (isHolder) {
                holders.incrementAndGet();
            }
        }

        /** Throws if the pool has been exhausted for a while, and the projection has waited for it at this position. */
        void check(long current, boolean needsConnection) {
            int count = holders.get();
            if (count < poolSize || !needsConnection || current != position) {
                position = current;
                sinceNanos = clock.nanoTime();
            } else if (clock.nanoTime() - sinceNanos >= GRACE_NANOS && holders.compareAndSet(count, count - 1)) {
                isHolder = false;
                throw new IllegalStateException("the projection " + projection + " can't catch up, because the callers"
                        + " of await hold all " + poolSize + " connections of its pool. Call await outside of a"
                        + " transaction");
            }
        }

        @Override
        public void close() {
            if (isHolder) {
                isHolder = false;
                holders.decrementAndGet();
            }
        }
    }
}
