package dev.casty.cluster.node;

import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.storage.StableHash;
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
        types.requireUniqueNames();
        requireUniqueMessageIds(
                types.all().values().stream().map(ActorType::protocol).toList());
        return types;
    }

    /** The annotation processor only checks types that are compiled together, not those from different jars. */
    static void requireUniqueMessageIds(Collection<Protocol> protocols) {
        var seen = new HashMap<Long, Named>();
        for (var protocol : protocols) {
            for (int number = 0; number < protocol.messages().size(); number++) {
                var message = new Named(
                        protocol.messages().classOf(number), protocol.codecs().stableName(number));
                var other = seen.putIfAbsent(StableHash.of(message.name()), message);
                if (other != null && other.type() != message.type()) {
                    throw collision(message, other);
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

    private static IllegalStateException collision(Named message, Named other) {
        return new IllegalStateException(
                "the messages " + other + " and " + message + " would both be sent with the ID "
                        + Long.toHexString(StableHash.of(message.name()))
                        + ": rename one of them with @StableName, or remove the unused one from this application");
    }
}
