package dev.casty.cluster.routing;

import dev.casty.ActorSpec;
import dev.casty.AskException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.Primitives;
import dev.casty.codec.CodecException;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this node's pending lookups of clustered actors, with their remote requests, retries and timeouts. The
 * {@link Locator} decides which nodes to ask and interprets their responses.
 *
 * <p>Runs on the loop unless noted otherwise.
 *
 * @param <T> the type that identifies a queried node
 */
public final class SearchTable<T> implements ActorSearch {
    /** The time after which a request counts as unanswered. */
    private static final long ANSWER_NANOS = 1_000_000_000;
    /** The delay before an inconclusive lookup is retried. */
    private static final long AGAIN_NANOS = 50_000_000;

    private final Loop loop;
    private final Addresses addresses;
    private final Limits limits;
    private final long patienceNanos;
    private final Locator locator;
    private final Map<Long, Search<T>> searches = new TreeMap<>();
    /** The start time of each lookup. Concurrent, because any thread may check whether it is empty. */
    private final Map<NamedTarget, Long> since = new ConcurrentHashMap<>();

    /** The targets that had no spec when their lookup started. */
    private final Set<NamedTarget> onlyExisting = new HashSet<>();

    private long lastSearch;

    /** The strategy for locating an actor. */
    @FunctionalInterface
    public interface Locator {
        /**
         * Locates an actor.
         *
         * @param spec the spec to create it from, or null if only an existing actor is wanted
         * @param encoded the serialized form of that spec
         */
        void locate(NamedTarget target, @Nullable ActorSpec<?> spec, @Nullable EncodedSpec encoded);
    }

    /** A pending request to another node for the location of a target. */
    public record Search<T>(NamedTarget target, T asked) {}

    public SearchTable(Loop loop, Addresses addresses, Limits limits, long patienceNanos, Locator locator) {
        this.loop = loop;
        this.addresses = addresses;
        this.limits = limits;
        this.patienceNanos = patienceNanos;
        this.locator = locator;
    }

    /** Returns whether no lookup is pending. Thread-safe. */
    public boolean isEmpty() {
        return since.isEmpty();
    }

    @Override
    public void locate(NamedTarget target) {
        since.putIfAbsent(target, loop.nanoTime());
        var spec = target.beginSearch();
        if (spec == null) {
            onlyExisting.add(target);
        } else {
            onlyExisting.remove(target);
        }
        EncodedSpec encoded;
        try {
            encoded = spec == null ? null : EncodedSpec.of(spec, addresses, limits.maxMessageBytes());
        } catch (CodecException e) {
            var text = "the spec of " + target.path() + " can't be sent to another node: " + e.getMessage();
            lose(target, () -> new UnknownTypeException(text));
            return;
        }
        locator.locate(target, spec, encoded);
    }

    /** Schedules a retry and returns true, unless the lookup has timed out or is no longer needed. */
    public boolean locateAgain(NamedTarget target) {
        Long began = since.get(target);
        if (began != null && loop.nanoTime() - began > patienceNanos || !target.isAwaited()) {
            return false;
        }
        loop.schedule(AGAIN_NANOS, () -> locate(target));
        return true;
    }

    /** Ends a lookup that has succeeded or was abandoned. */
    public void end(NamedTarget target) {
        since.remove(target);
        onlyExisting.remove(target);
    }

    /** Fails a lookup. If the actor has been spawned since the lookup started, retries with its spec instead. */
    public void lose(NamedTarget target, Supplier<AskException> why) {
        if (onlyExisting.contains(target) && target.wanted() != null) {
            locate(target);
            return;
        }
        end(target);
        target.lost(why);
    }

    /**
     * Sends a lookup request to a node.
     *
     * @param kind the item kind of the request
     * @param rest writes the fields that follow the actor's name and class
     * @param unanswered called if no response arrives in time
     */
    public void ask(NamedTarget target, T asked, PeerLink link, int kind, Consumer<ByteBuf> rest, Runnable unanswered) {
        long number = ++lastSearch;
        searches.put(number, new Search<>(target, asked));
        boolean said = link.say(out -> {
            Primitives.writeNumber(out.writeByte(kind), number);
            Primitives.writeText(out, target.name());
            Primitives.writeText(out, target.type().stableName());
            rest.accept(out);
        });
        loop.schedule(said ? ANSWER_NANOS : 0, () -> {
            if (searches.remove(number) != null) {
                unanswered.run();
            }
        });
    }

    /** Removes and returns the request with this number, or returns null unless it was sent to the given node. */
    public @Nullable Search<T> answered(long number, T by) {
        var search = searches.get(number);
        return search != null && search.asked().equals(by) ? searches.remove(number) : null;
    }

    /** Removes and returns the requests to a node that has failed, oldest first. */
    public List<Search<T>> failed(T asked) {
        var failed = new ArrayList<Search<T>>();
        searches.values().removeIf(each -> each.asked().equals(asked) && failed.add(each));
        return failed;
    }
}
