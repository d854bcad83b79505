package dev.casty.cluster.link;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/**
 * The newest protocol version of a node, the features that it supports, its zone and its roles.
 *
 * <p>On the wire, the version and the number of names are varints, and the names follow as strings. The zone follows
 * as a string, and then the roles as a count and strings. Both are left out from the end if they have their defaults.
 * Unknown names and trailing bytes are ignored, so that later versions can add either.
 */
public record Capabilities(int version, Set<Capability> features, String zone, Set<String> roles) {
    /** The roles of a node that declares none. */
    public static final Set<String> ONLY_MAIN = Set.of(ActorType.MAIN_ROLE);

    private static final int MAX_VERSION = 0xffff;
    private static final int MAX_NAMES = 1024;
    private static final int MAX_NAME_BYTES = 64;

    public Capabilities {
        features = Set.copyOf(features);
        roles = Set.copyOf(roles);
    }

    /** Describes a node that declares neither a zone nor roles. */
    public Capabilities(int version, Set<Capability> features) {
        this(version, features, "", ONLY_MAIN);
    }

    public boolean has(Capability feature) {
        return features.contains(feature);
    }

    void write(ByteBuf out) {
        Primitives.writeVarint(out, version);
        Primitives.writeVarint(out, features.size());
        features.stream().sorted().forEach(each -> Primitives.writeString(out, each.wireName()));
        boolean hasRoles = !roles.equals(ONLY_MAIN);
        if (has(Capability.BALANCED_PLACEMENT) && (!zone.isEmpty() || hasRoles)) {
            Primitives.writeString(out, zone);
        }
        if (hasRoles) {
            Primitives.writeVarint(out, roles.size());
            roles.stream().sorted().forEach(each -> Primitives.writeString(out, each));
        }
    }

    /** Reads untrusted input. */
    static Capabilities read(ByteBuf in) {
        int version = Primitives.readVarint(in, MAX_VERSION);
        if (version <= Protocol1.VERSION) {
            throw new MalformedException("expected the capabilities of protocol 2 or later, found protocol " + version);
        }
        var features = EnumSet.noneOf(Capability.class);
        for (int left = Primitives.readVarint(in, MAX_NAMES); left > 0; left--) {
            var name = Primitives.readString(in, MAX_NAME_BYTES);
            Arrays.stream(Capability.values())
                    .filter(each -> each.wireName().equals(name))
                    .forEach(features::add);
        }
        boolean hasZone = features.contains(Capability.BALANCED_PLACEMENT) && in.isReadable();
        var zone = hasZone ? Primitives.readString(in, MAX_NAME_BYTES) : "";
        boolean hasRoles = features.contains(Capability.ROLES) && in.isReadable();
        return new Capabilities(version, features, zone, hasRoles ? readRoles(in) : ONLY_MAIN);
    }

    private static Set<String> readRoles(ByteBuf in) {
        var roles = new HashSet<String>();
        for (int left = Primitives.readVarint(in, MAX_NAMES); left > 0; left--) {
            roles.add(Primitives.readString(in, MAX_NAME_BYTES));
        }
        return roles;
    }
}
