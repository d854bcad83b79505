package dev.casty.cluster.link;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * The newest protocol version of a node, the features that it supports, and its zone.
 *
 * <p>On the wire, the version and the number of names are varints, and the names follow as strings. The zone is a
 * last string, which is left out if it is empty. Unknown names and trailing bytes are ignored, so that later versions can
 * add either.
 */
public record Capabilities(int version, Set<Capability> features, String zone) {
    private static final int MAX_VERSION = 0xffff;
    private static final int MAX_NAMES = 1024;
    private static final int MAX_NAME_BYTES = 64;

    public Capabilities {
        features = Set.copyOf(features);
    }

    /** Describes a node that declares no zone. */
    public Capabilities(int version, Set<Capability> features) {
        this(version, features, "");
    }

    public boolean has(Capability feature) {
        return features.contains(feature);
    }

    void write(ByteBuf out) {
        Primitives.writeVarint(out, version);
        Primitives.writeVarint(out, features.size());
        features.stream().sorted().forEach(each -> Primitives.writeString(out, each.wireName()));
        if (!zone.isEmpty()) {
            Primitives.writeString(out, zone);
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
        return new Capabilities(version, features, hasZone ? Primitives.readString(in, MAX_NAME_BYTES) : "");
    }
}
