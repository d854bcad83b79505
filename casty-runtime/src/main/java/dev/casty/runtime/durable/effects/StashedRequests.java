package dev.casty.runtime.durable.effects;

import dev.casty.runtime.durable.parts.Fingerprint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests and calls that an actor has stashed, with one attempt for each. Confined to the actor's thread. */
final class StashedRequests {
    /** Requests with the same key differ in their number or their message. */
    private final Map<String, Map<Variant, RequestMessage>> byKey = new LinkedHashMap<>();

    private record Variant(long number, Fingerprint message) {
        static Variant of(RequestMessage request) {
            return new Variant(request.tag.sourceNumber(), request.fingerprint());
        }
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** Returns the stashed request that this one repeats, or null. */
    @Nullable
    RequestMessage find(RequestMessage request) {
        var variants = byKey.get(request.key);
        return variants == null ? null : variants.get(Variant.of(request));
    }

    /** Adds a request, and returns the one that it replaces, or null. */
    @Nullable
    RequestMessage add(RequestMessage request) {
        return byKey.computeIfAbsent(request.key, _ -> new LinkedHashMap<>(2)).put(Variant.of(request), request);
    }

    /** Returns whether this very request was stashed. */
    boolean remove(RequestMessage request) {
        var variants = byKey.get(request.key);
        if (variants == null || !variants.remove(Variant.of(request), request)) {
            return false;
        } else if (variants.isEmpty()) {
            byKey.remove(request.key);
        }
        return true;
    }

    /** Removes and returns the requests with a key. */
    List<RequestMessage> take(String key) {
        var variants = byKey.remove(key);
        return variants == null ? List.of() : List.copyOf(variants.values());
    }

    List<RequestMessage> all() {
        return byKey.values().stream().flatMap(each -> each.values().stream()).toList();
    }

    void clear() {
        byKey.clear();
    }
}
