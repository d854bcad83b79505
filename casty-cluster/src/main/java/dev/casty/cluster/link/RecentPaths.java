package dev.casty.cluster.link;

import org.jspecify.annotations.Nullable;

/** Remembers the paths of a peer's exported actors that were recently sent a message, for log lines. Thread-safe. */
public final class RecentPaths {
    private static final int SIZE = 256;

    /** Races are benign, because the entries are immutable. */
    private final @Nullable Known[] slots = new Known[SIZE];

    private record Known(long number, String path) {}

    public void remember(ActorAddress.Exported address, String path) {
        if (find(address) == null) {
            slots[Math.floorMod(address.number(), SIZE)] = new Known(address.number(), path);
        }
    }

    /** Returns the actor's path, or null if another actor has replaced it here. */
    public @Nullable String find(ActorAddress.Exported address) {
        var known = slots[Math.floorMod(address.number(), SIZE)];
        return known != null && known.number() == address.number() ? known.path() : null;
    }
}
