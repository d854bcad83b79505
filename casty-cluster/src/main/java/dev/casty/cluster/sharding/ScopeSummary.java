package dev.casty.cluster.sharding;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A set of {@linkplain ScopedKind kinds of names with their scopes}, which only grows. When it is full, the scope of a
 * further kind counts for all kinds, so it may report a scope that is not in use, but never omits one. Thread-safe.
 */
final class ScopeSummary {
    /** Few enough that a summary fits into the smallest message that a node may be configured to accept. */
    static final int MAX_KINDS = 256;

    private final Map<Integer, Long> scopesByKind = new ConcurrentHashMap<>();
    private volatile long scopesOfAllKinds;

    /** Adds the scopes of a kind. */
    synchronized void add(int kind, long scopes) {
        if (hasRoomFor(kind)) {
            scopesByKind.merge(kind, scopes, (known, added) -> known | added);
        } else {
            addToAllKinds(scopes);
        }
    }

    private synchronized void addToAllKinds(long scopes) {
        long known = scopesOfAllKinds;
        scopesOfAllKinds = known | scopes;
    }

    void addAll(ScopeSummary other) {
        other.scopesByKind.forEach(this::add);
        addToAllKinds(other.scopesOfAllKinds);
    }

    /** Returns whether the kind has an entry of its own, or would get one. */
    boolean hasRoomFor(int kind) {
        return scopesByKind.size() < MAX_KINDS || scopesByKind.containsKey(kind);
    }

    boolean contains(ScopedKind used) {
        return (scopesOf(used.kind()) & used.scope()) != 0;
    }

    /** Returns whether the kind may be in use in any other scope. */
    boolean hasOtherScope(ScopedKind used) {
        return (scopesOf(used.kind()) & ~used.scope()) != 0;
    }

    private long scopesOf(int kind) {
        return scopesByKind.getOrDefault(kind, 0L) | scopesOfAllKinds;
    }

    /** Returns the part of this summary that concerns the kinds of another. */
    ScopeSummary restrictedTo(ScopeSummary other) {
        var part = new ScopeSummary();
        other.scopesByKind.keySet().forEach(kind -> part.add(kind, scopesOf(kind)));
        return part;
    }

    synchronized void write(ByteBuf out) {
        out.writeLong(scopesOfAllKinds);
        Primitives.writeVarint(out, scopesByKind.size());
        scopesByKind.forEach((kind, scopes) -> {
            Primitives.writeVarint(out, Integer.toUnsignedLong(kind));
            out.writeLong(scopes);
        });
    }

    /** Reads untrusted input. */
    static ScopeSummary read(ByteBuf in) {
        var summary = new ScopeSummary();
        summary.addToAllKinds(Primitives.readLong(in));
        for (int left = Primitives.readVarint(in, in.readableBytes()); left > 0; left--) {
            summary.add((int) Primitives.readVarint(in), Primitives.readLong(in));
        }
        return summary;
    }
}
