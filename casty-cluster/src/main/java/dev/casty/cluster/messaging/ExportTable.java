package dev.casty.cluster.messaging;

import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.spi.Protocol;
import dev.casty.spi.Target;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Assigns numbers to the local actors and askers whose ref or {@code ReplyTo} was sent to another node, and resolves
 * those numbers for incoming messages. Thread-safe.
 */
public final class ExportTable {
    private static final int FIRST_SWEEP = 1024;

    private final Map<Long, Object> byNumber = new ConcurrentHashMap<>();
    private final Map<Object, Long> numbers = new ConcurrentHashMap<>();
    private final AtomicLong lastNumber = new AtomicLong();
    private volatile int nextSweep = FIRST_SWEEP;

    /**
     * An exported ask.
     *
     * @param ask the ask that awaits a reply
     * @param protocol the replies that it accepts
     */
    public record Asker(PendingAsk ask, Protocol protocol) {}

    /** Wraps a path so that it never equals an actor, because each needs its own number. */
    private record PathKey(HostedPath actor) {}

    /** Returns the actor's number, assigning one on first use. */
    public long export(HostedActor cell) {
        return number(cell, cell);
    }

    /** Returns the path's number, assigning one on first use. */
    public long export(HostedPath path) {
        return number(new PathKey(path), path);
    }

    /** Returns the asker's number, assigning one on first use. */
    public long export(Asker asker) {
        return number(asker.ask(), asker);
    }

    private long number(Object key, Object exported) {
        var known = numbers.get(key);
        if (known != null) {
            return known;
        }
        sweep();
        return numbers.computeIfAbsent(key, _ -> {
            long number = lastNumber.incrementAndGet();
            byNumber.put(number, exported);
            return number;
        });
    }

    /** Removes stopped actors and finished asks whenever the table has doubled, since neither unregisters itself. */
    private void sweep() {
        if (numbers.size() >= nextSweep) {
            numbers.entrySet().removeIf(each -> {
                boolean finished = isFinished(each.getKey());
                if (finished) {
                    byNumber.remove(each.getValue());
                }
                return finished;
            });
            nextSweep = Math.max(FIRST_SWEEP, 2 * numbers.size());
        }
    }

    private static boolean isFinished(Object key) {
        return switch (key) {
            case HostedActor cell -> cell.isStopped();
            case PathKey(var actor) -> !actor.isTopLevelRunning();
            case PendingAsk ask -> ask.isDone();
            default -> throw new AssertionError(key);
        };
    }

    /** Returns the actor with this number, or the path of a persisted ref, or null if it has been removed. */
    @Nullable
    public Target actor(long number) {
        return byNumber.get(number) instanceof Target actor ? actor : null;
    }

    /** Returns the asker with this number, or null if it has been removed. */
    @Nullable
    public Asker asker(long number) {
        return byNumber.get(number) instanceof Asker asker ? asker : null;
    }
}
