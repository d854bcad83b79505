package dev.casty.cluster.directory;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.routing.EncodedSpec;
import org.jspecify.annotations.Nullable;

/**
 * Saves memory by sharing equal specs and hosts between registrations, which often differ only in their names. The
 * cache is direct-mapped: a collision evicts the older value, which only costs memory.
 */
final class RegistrationInterner {
    private static final int SLOTS = 256;
    /** Larger specs are rarely equal. */
    private static final int MAX_BYTES = 512;

    private final @Nullable EncodedSpec[] specs = new EncodedSpec[SLOTS];
    private final @Nullable Peer[] hosts = new Peer[SLOTS];

    /** Returns an equal registration that uses cached instances where possible. */
    Registration intern(Registration registration) {
        return new Registration(
                registration.name(),
                intern(registration.encoded()),
                intern(hosts, registration.host()),
                registration.version(),
                registration.state());
    }

    private EncodedSpec intern(EncodedSpec spec) {
        return spec.bytes().length > MAX_BYTES ? spec : intern(specs, spec);
    }

    private static <T> T intern(@Nullable T[] known, T value) {
        int slot = Math.floorMod(value.hashCode(), SLOTS);
        var before = known[slot];
        if (before != null && before.equals(value)) {
            return before;
        }
        known[slot] = value;
        return value;
    }
}
