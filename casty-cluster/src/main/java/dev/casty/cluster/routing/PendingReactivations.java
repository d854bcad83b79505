package dev.casty.cluster.routing;

import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The actors that have left this node, and that must start again once their shards have owners. A lookup polls until it
 * times out, so only one starts each second during an outage. Each that succeeds starts two more. Thread-safe.
 */
public final class PendingReactivations {
    private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Paces an actor that fails whenever it is activated. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Loop loop;
    /** Confined to the loop, and oldest first. */
    private final Queue<Pending> pending = new ArrayDeque<>();

    private volatile boolean isProbing;

    private record Pending(Runnable activation, long dueNanos) {}

    public PendingReactivations(Loop loop) {
        this.loop = loop;
    }

    void add(Runnable activation) {
        loop.execute(() -> {
            pending.add(new Pending(activation, loop.nanoTime() + MIN_PAUSE_NANOS));
            if (!isProbing) {
                probe();
            }
        });
    }

    void onSuccess() {
        if (isProbing) {
            loop.execute(() -> {
                startNext();
                startNext();
            });
        }
    }

    private void probe() {
        startNext();
        isProbing = !pending.isEmpty();
        if (isProbing) {
            loop.schedule(PROBE_NANOS, this::probe);
        }
    }

    private void startNext() {
        if (!pending.isEmpty() && pending.element().dueNanos() - loop.nanoTime() <= 0) {
            pending.remove().activation().run();
        }
    }
}
