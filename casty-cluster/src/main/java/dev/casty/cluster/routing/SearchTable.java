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
 * The clustered actors that this node looks for, and what it has asked other nodes about them. Where an actor may be, and what an answer means, is
 * for the {@link Locator} to know.
 *
 * <p>On the loop, but for what says otherwise.
 *
 * @param <T> by what the nodes are known that are asked
 */
public final class SearchTable<T> implements ActorSearch {
    /** After so long without an answer it is looked anew. */
    private static final long ANSWER_NANOS = 1_000_000_000;
    /** So long after nobody could say. */
    private static final long AGAIN_NANOS = 50_000_000;

    private final Loop loop;
    private final Addresses addresses;
    private final Limits limits;
    private final long patienceNanos;
    private final Locator locator;
    private final Map<Long, Search<T>> searches = new TreeMap<>();
    /** Any thread may look whether there are any. */
    private final Map<NamedTarget, Long> since = new ConcurrentHashMap<>();

    /** Those for which nobody here had said how to make them when the search began. */
    private final Set<NamedTarget> onlyExisting = new HashSet<>();

    private long lastSearch;

    /** Knows where to look. */
    @FunctionalInterface
    public interface Locator {
        /**
         * Finds an actor.
         *
         * @param spec how to make it if there is none; null if only one that is there is wanted
         * @param encoded the same, for other nodes
         */
        void locate(NamedTarget target, @Nullable ActorSpec<?> spec, @Nullable EncodedSpec encoded);
    }

    /**
     * A question under way.
     *
     * @param target for whom it was asked
     * @param asked who was asked
     */
    public record Search<T>(NamedTarget target, T asked) {}

    /**
     * An empty one.
     *
     * @param addresses how refs in specs are written
     * @param patienceNanos how long an actor is looked for before those who wait are told
     */
    public SearchTable(Loop loop, Addresses addresses, Limits limits, long patienceNanos, Locator locator) {
        this.loop = loop;
        this.addresses = addresses;
        this.limits = limits;
        this.patienceNanos = patienceNanos;
        this.locator = locator;
    }

    /** Whether nobody is looked for. Any thread. */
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
            var text = "the spec of " + target.path() + " can't travel to another node: " + e.getMessage();
            lose(target, () -> new UnknownTypeException(text));
            return;
        }
        locator.locate(target, spec, encoded);
    }

    /** Looks again in a moment, if somebody still waits and not for too long; else false. */
    public boolean locateAgain(NamedTarget target) {
        Long began = since.get(target);
        if (began != null && loop.nanoTime() - began > patienceNanos || !target.isAwaited()) {
            return false;
        }
        loop.schedule(AGAIN_NANOS, () -> locate(target));
        return true;
    }

    /** An actor is found, or looked for no more. */
    public void end(NamedTarget target) {
        since.remove(target);
        onlyExisting.remove(target);
    }

    /** An actor can't be found, or made. If somebody has spawned it since the search began, it begins anew: now there is a way to make it. */
    public void lose(NamedTarget target, Supplier<AskException> why) {
        if (onlyExisting.contains(target) && target.wanted() != null) {
            locate(target);
            return;
        }
        end(target);
        target.lost(why);
    }

    /**
     * Asks a node about an actor.
     *
     * @param kind the kind of the question
     * @param rest writes what follows the actor's name and class
     * @param unanswered called if there is no answer in time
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

    /** The question of this number, if that node was asked; it is answered now. */
    public @Nullable Search<T> answered(long number, T by) {
        var search = searches.get(number);
        return search != null && search.asked().equals(by) ? searches.remove(number) : null;
    }

    /** What was asked of a node that will not answer any more, the oldest first. */
    public List<Search<T>> failed(T asked) {
        var failed = new ArrayList<Search<T>>();
        searches.values().removeIf(each -> each.asked().equals(asked) && failed.add(each));
        return failed;
    }
}
