package dev.casty.cluster.link;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * The newest protocol version of a node, and the features that it supports.
 *
 * <p>On the wire, the version and the number of names are varints, and the names follow as strings. Unknown names and
 * trailing bytes are ignored, so that later versions can add either.
 */
public record Capabilities(int version, Set<Capability> features) {
    private static final int MAX_VERSION = 0xffff;
    private static final int MAX_NAMES = 1024;
    private static final int MAX_NAME_BYTES = 64;

    public Capabilities {
        features = Set.copyOf(features);
    }

    public boolean has(Capability feature) {
        return features.contains(feature);
    }

    void write(ByteBuf out) {
        Primitives.writeVarint(out, version);
        Primitives.writeVarint(out, features.size());
        features.stream().sorted().forEach(each -> Primitives.writeString(out, each.wireName()));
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
        return new Capabilities(version, features);
    }
}
