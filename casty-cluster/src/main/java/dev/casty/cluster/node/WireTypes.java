package dev.casty.cluster.node;

import dev.casty.cluster.placement.StableHash;
import dev.casty.runtime.host.TypeIndex;
import dev.casty.spi.ActorType;
import dev.casty.spi.Protocol;
import java.util.Collection;
import java.util.HashMap;

/** Loads the application's actor types, and checks that their names and message IDs are unique on the wire. */
public final class WireTypes {
    private WireTypes() {}

    /**
     * Returns the actor types on the class path. This is slow, because it loads classes.
     *
     * @throws IllegalStateException if other nodes could not tell two types apart
     */
    public static TypeIndex load() {
        var types = TypeIndex.load();
        types.requireClearNames();
        requireClearNumbers(
                types.all().values().stream().map(ActorType::protocol).toList());
        return types;
    }

    /** The annotation processor only checks types that are compiled together, not those from different jars. */
    static void requireClearNumbers(Collection<Protocol> protocols) {
        var seen = new HashMap<Long, Named>();
        for (var protocol : protocols) {
            for (int number = 0; number < protocol.messages().size(); number++) {
                var own = new Named(
                        protocol.messages().classOf(number), protocol.codecs().stableName(number));
                var other = seen.putIfAbsent(StableHash.of(own.name()), own);
                if (other != null && other.type() != own.type()) {
                    throw notToldApart(own, other);
                }
            }
        }
    }

    private record Named(Class<?> type, String name) {
        @Override
        public String toString() {
            return type.getName() + ", called \"" + name + "\",";
        }
    }

    private static IllegalStateException notToldApart(Named own, Named other) {
        return new IllegalStateException("the messages " + other + " and " + own + " would both be sent with the ID "
                + Long.toHexString(StableHash.of(own.name()))
                + ": rename one of them with @StableName, or remove the unused one from this application");
    }
}
