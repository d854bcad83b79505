package dev.casty.cluster.directory;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.routing.EncodedSpec;
import org.jspecify.annotations.Nullable;

/**
 * Saves memory by sharing equal specs and hosts between registrations, which often differ only in their names. The
 * cache is direct-mapped: a collision evicts the older value, which only costs memory.
 */
final class CommonParts {
    private static final int PLACES = 256;
    /** Larger specs are rarely equal. */
    private static final int MAX_BYTES = 512;

    private final @Nullable EncodedSpec[] specs = new EncodedSpec[PLACES];
    private final @Nullable Peer[] hosts = new Peer[PLACES];

    /** Returns an equal registration that uses cached instances where possible. */
    Registration share(Registration registration) {
        return new Registration(
                registration.name(),
                share(registration.encoded()),
                share(registration.host()),
                registration.version(),
                registration.state());
    }

    private EncodedSpec share(EncodedSpec spec) {
        return spec.bytes().length > MAX_BYTES ? spec : share(specs, spec);
    }

    private Peer share(Peer host) {
        return share(hosts, host);
    }

    private static <T> T share(@Nullable T[] known, T part) {
        int place = Math.floorMod(part.hashCode(), PLACES);
        var before = known[place];
        if (before != null && before.equals(part)) {
            return before;
        }
        known[place] = part;
        return part;
    }
}
