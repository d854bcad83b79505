package dev.casty.cluster.routing;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The constructor signatures with which a node has created clustered actors. Another version of the program must have
 * the same constructors, or ones that need fewer of the arguments. Thread-safe.
 */
public final class ConstructorsInUse {
    /** These limits are far above what a real program needs. */
    private static final int MAX_TYPES = 10_000;

    /** Leaves room for the pseudo class of {@link #set} within a peer's limit. */
    private static final int RESERVED_TYPES = 1;

    private static final int MAX_CONSTRUCTORS = 100;
    private static final int MAX_SIGNATURE_BYTES = 64 * 1024;

    /** Keyed by the stable name of the actor class. */
    private final Map<String, Set<String>> signatures = new ConcurrentHashMap<>();

    void add(String type, String signature) {
        if (signatures.size() < MAX_TYPES - RESERVED_TYPES || signatures.containsKey(type)) {
            var known = signatures.computeIfAbsent(type, _ -> ConcurrentHashMap.newKeySet());
            if (known.size() < MAX_CONSTRUCTORS) {
                known.add(signature);
            }
        }
    }

    /** Replaces the one value of a pseudo class. */
    void set(String pseudoClass, String value) {
        signatures.put(pseudoClass, Set.of(value));
    }

    /** Returns the signatures by the stable name of their class. */
    public Map<String, Set<String>> all() {
        return signatures;
    }

    public void write(ByteBuf out) {
        var all = new TreeMap<>(signatures);
        Primitives.writeVarint(out, all.size());
        all.forEach((type, each) -> {
            var some = Set.copyOf(each);
            Primitives.writeString(out, type);
            Primitives.writeVarint(out, some.size());
            some.forEach(signature -> Primitives.writeString(out, signature));
        });
    }

    /** Reads another node's signatures from untrusted input. */
    public static ConstructorsInUse read(ByteBuf in) {
        var read = new ConstructorsInUse();
        for (int types = Primitives.readVarint(in, MAX_TYPES); types > 0; types--) {
            var type = Primitives.readString(in, EncodedSpec.MAX_TYPE_BYTES);
            for (int left = Primitives.readVarint(in, MAX_CONSTRUCTORS); left > 0; left--) {
                read.add(type, Primitives.readString(in, MAX_SIGNATURE_BYTES));
            }
        }
        return read;
    }
}
