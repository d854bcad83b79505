package dev.casty.cluster.routing;

import dev.casty.spi.ActorType;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Holds one {@link NamedTarget} per name for as long as it is reachable. Thread-safe. */
final class TargetCache {
    private final TargetContext context;
    private final ReferenceQueue<NamedTarget> collected;
    private final Consumer<NamedTarget> onCreated;
    private final Map<String, Entry> targets = new ConcurrentHashMap<>();

    /** Creates an empty cache. The caches of a node share the queue, so that one poll cleans up all of them. */
    TargetCache(TargetContext context, ReferenceQueue<NamedTarget> collected, Consumer<NamedTarget> onCreated) {
        this.context = context;
        this.collected = collected;
        this.onCreated = onCreated;
    }

    /** A weak reference that keeps its key, so that it can be removed after collection. */
    static final class Entry extends WeakReference<NamedTarget> {
        private final String name;

        private Entry(NamedTarget target, ReferenceQueue<NamedTarget> collected) {
            super(target, collected);
            name = target.name();
        }

        String name() {
            return name;
        }
    }

    /** Returns the target for a name, creating it if necessary. The shard is null unless the actor belongs to one. */
    NamedTarget target(String name, ActorType<?, ?> type, @Nullable ShardRoute shard) {
        while (true) {
            var known = targets.get(name);
            var target = known == null ? null : known.get();
            if (target == null) {
                var created = new NamedTarget(context, name, type, shard);
                var entry = new Entry(created, collected);
                if (known == null ? targets.putIfAbsent(name, entry) == null : targets.replace(name, known, entry)) {
                    onCreated.accept(created);
                    return created;
                }
            } else {
                // Only the hosting node knows the actor's class, so leave it to that node to report the mismatch.
                return target.type() == type ? target : new NamedTarget(context, name, type, shard);
            }
        }
    }

    @Nullable
    NamedTarget existing(String name) {
        var entry = targets.get(name);
        return entry == null ? null : entry.get();
    }

    void forEach(Consumer<NamedTarget> action) {
        for (var each : targets.values()) {
            var target = each.get();
            if (target != null) {
                action.accept(target);
            }
        }
    }

    /** Removes an entry whose target has been garbage-collected. */
    void remove(Entry entry) {
        targets.remove(entry.name, entry);
    }
}
