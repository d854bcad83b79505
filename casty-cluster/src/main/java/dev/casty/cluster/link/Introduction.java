package dev.casty.cluster.link;

import dev.casty.cluster.previous.Capabilities;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.wire.Primitives;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBuf;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The newest protocol version of a node, its zone and its roles.
 *
 * <p>On the wire, the version is a varint, followed by the {@link Capabilities}, the zone as a string, and the roles as
 * a count and strings. The last two are left out from the end if they have their defaults. Trailing bytes are ignored,
 * because the next release must be able to introduce itself before it knows the peer's version.
 */
public record Introduction(int protocol, String zone, Set<String> roles) {
    /** The roles of a node that declares none. */
    static final Set<String> ONLY_MAIN = Set.of(ActorType.MAIN_ROLE);

    private static final int MAX_PROTOCOL = 0xffff;
    private static final int MAX_ROLES = 1024;
    private static final int MAX_NAME_BYTES = 64;

    public Introduction {
        roles = Set.copyOf(roles);
    }

    void write(ByteBuf out) {
        Primitives.writeVarint(out, protocol);
        Capabilities.write(out);
        boolean hasRoles = !roles.equals(ONLY_MAIN);
        if (!zone.isEmpty() || hasRoles) {
            Primitives.writeString(out, zone);
        }
        if (hasRoles) {
            Primitives.writeVarint(out, roles.size());
            roles.stream().sorted().forEach(each -> Primitives.writeString(out, each));
        }
    }

    /** Reads untrusted input. Returns empty if the sender is too old to share a cluster with this node. */
    static Optional<Introduction> read(ByteBuf in) {
        int protocol = Primitives.readVarint(in, MAX_PROTOCOL);
        if (protocol < Transport.PREVIOUS_VERSION || Capabilities.readAreIncomplete(in, protocol)) {
            return Optional.empty();
        }
        var zone = in.isReadable() ? Primitives.readString(in, MAX_NAME_BYTES) : "";
        return Optional.of(new Introduction(protocol, zone, in.isReadable() ? readRoles(in) : ONLY_MAIN));
    }

    private static Set<String> readRoles(ByteBuf in) {
        var roles = new HashSet<String>();
        for (int left = Primitives.readVarint(in, MAX_ROLES); left > 0; left--) {
            roles.add(Primitives.readString(in, MAX_NAME_BYTES));
        }
        return roles;
    }
}
