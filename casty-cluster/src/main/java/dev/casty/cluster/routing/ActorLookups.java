package dev.casty.cluster.routing;

import dev.casty.ActorSpec;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.Primitives;
import dev.casty.codec.CodecException;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this node's pending lookups of clustered actors, with their remote requests, retries and timeouts. The
 * {@link Strategy} decides which nodes to ask and interprets their responses.
 *
 * <p>Runs on the loop unless noted otherwise.
 *
 * @param <T> the type that identifies a queried node
 */
public final class ActorLookups<T> implements ActorLocator {
    /** The time after which a request counts as unanswered. */
    private static final long RESPONSE_TIMEOUT_NANOS = 1_000_000_000;
    /** The delay before an inconclusive lookup is retried. */
    private static final long RETRY_NANOS = 50_000_000;

    private final Loop loop;
    private final SpecEncoder specs;
    private final long timeoutNanos;
    private final Strategy strategy;
    /** Oldest first. All have the same timeout, so one timer serves them all. */
    private final SequencedMap<Long, Request<T>> requests = new LinkedHashMap<>();
    /** The start time of each lookup. Concurrent, because any thread may check whether it is empty. */
    private final Map<NamedTarget, Long> startTimes = new ConcurrentHashMap<>();

    /** The targets that had no spec when their lookup started. */
    private final Set<NamedTarget> onlyExisting = new HashSet<>();

    /** The targets whose next miss is final. */
    private final Set<NamedTarget> confirming = new HashSet<>();

    private long lastRequest;
    private boolean isExpiryScheduled;

    /** The strategy for locating an actor. */
    @FunctionalInterface
    public interface Strategy {
        /**
         * Locates an actor.
         *
         * @param spec the spec to create it from, or null if only an existing actor is wanted
         * @param encoded the serialized form of that spec
         */
        void locate(NamedTarget target, @Nullable ActorSpec<?> spec, @Nullable EncodedSpec encoded);
    }

    /** A pending request to another node for the location of a target. */
    public record PendingLookup<T>(NamedTarget target, T asked) {}

    private record Request<T>(PendingLookup<T> lookup, long deadline, Runnable unanswered) {}

    public ActorLookups(TargetContext context, long timeoutNanos, Strategy strategy) {
        loop = context.loop();
        specs = new SpecEncoder(context.addresses(), context.limits().maxMessageBytes());
        this.timeoutNanos = timeoutNanos;
        this.strategy = strategy;
    }

    /** Returns whether no lookup is pending. Thread-safe. */
    public boolean isEmpty() {
        return startTimes.isEmpty();
    }

    @Override
    public void locate(NamedTarget target) {
        startTimes.putIfAbsent(target, loop.nanoTime());
        var spec = target.startSearch();
        if (spec == null) {
            onlyExisting.add(target);
        } else {
            onlyExisting.remove(target);
        }
        EncodedSpec encoded;
        try {
            encoded = spec == null ? null : specs.encode(spec);
        } catch (CodecException e) {
            var text = "the spec of " + target.path() + " can't be sent to another node: " + e.getMessage();
            fail(target, () -> new UnknownTypeException(text));
            return;
        }
        strategy.locate(target, spec, encoded);
    }

    /** Schedules a retry and returns true, unless the lookup has timed out or is no longer needed. */
    public boolean retry(NamedTarget target) {
        Long startTime = startTimes.get(target);
        if ((startTime != null && loop.nanoTime() - startTime > timeoutNanos) || !target.isAwaited()) {
            return false;
        }
        loop.schedule(RETRY_NANOS, () -> locate(target));
        return true;
    }

    /** Ends a lookup that has succeeded or was abandoned. */
    public void end(NamedTarget target) {
        startTimes.remove(target);
        confirming.remove(target);
        onlyExisting.remove(target);
    }

    /** Fails a lookup. If the actor has been spawned since the lookup started, retries with its spec instead. */
    public void fail(NamedTarget target, Supplier<AskException> error) {
        if (!onlyExisting.contains(target)) {
            end(target);
            target.lookupFailed(error);
        } else if (target.mayBeSpawning
                && error.get() instanceof ActorStoppedException
                && !confirming.contains(target)) {
            target.mayBeSpawning = false;
            PendingSpawns.find(target.context, target.name(), isSpawning -> confirm(target, isSpawning));
        } else if (target.failUnlessSpawned(error)) {
            end(target);
        } else {
            locate(target);
        }
    }

    /** Looks once more even without a pending spawn, because one may have completed since the last attempt. */
    private void confirm(NamedTarget target, boolean isSpawning) {
        if (!isSpawning || !retry(target)) {
            confirming.add(target);
            locate(target);
        } else {
            target.mayBeSpawning = true;
        }
    }

    /**
     * Sends a lookup request to a node.
     *
     * @param kind the item kind of the request
     * @param rest writes the fields that follow the actor's name and class
     * @param unanswered called if no response arrives in time
     */
    public void ask(NamedTarget target, T asked, PeerLink link, int kind, Consumer<ByteBuf> rest, Runnable unanswered) {
        long number = ++lastRequest;

        boolean sent = link.send(out -> {
            Primitives.writeVarint(out.writeByte(kind), number);
            Primitives.writeString(out, target.name());
            Primitives.writeString(out, target.type().stableName());
            rest.accept(out);
        });
        if (sent) {
            long deadline = loop.nanoTime() + RESPONSE_TIMEOUT_NANOS;
            requests.put(number, new Request<>(new PendingLookup<>(target, asked), deadline, unanswered));
            scheduleExpiry();
        } else {
            loop.execute(unanswered);
        }
    }

    private void scheduleExpiry() {
        if (!isExpiryScheduled && !requests.isEmpty()) {
            isExpiryScheduled = true;
            loop.schedule(Math.max(0, nanosUntilExpiry()), this::expire);
        }
    }

    private long nanosUntilExpiry() {
        return requests.sequencedValues().getFirst().deadline() - loop.nanoTime();
    }

    private void expire() {
        isExpiryScheduled = false;
        while (!requests.isEmpty() && nanosUntilExpiry() <= 0) {
            requests.sequencedValues().removeFirst().unanswered().run();
        }
        scheduleExpiry();
    }

    /** Removes and returns the request with this number, or returns null unless it was sent to the given node. */
    public @Nullable PendingLookup<T> answered(long number, T by) {
        var request = requests.get(number);
        if (request == null || !request.lookup().asked().equals(by)) {
            return null;
        }
        requests.remove(number);
        return request.lookup();
    }

    /** Removes and returns the requests to a node that has failed, oldest first. */
    public List<PendingLookup<T>> failed(T asked) {
        var failed = new ArrayList<PendingLookup<T>>();
        requests.values().removeIf(each -> each.lookup().asked().equals(asked) && failed.add(each.lookup()));
        return failed;
    }
}
