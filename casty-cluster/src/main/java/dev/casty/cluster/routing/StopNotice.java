package dev.casty.cluster.routing;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;

/**
 * A host's notice that a clustered actor is stopping, so that the receiver no longer relies on its cached route.
 *
 * @param name the actor's cluster-wide name
 * @param isDeletion whether the actor has deleted its state
 * @param coversShard whether the receiver must also discard its routes to the former owners of the actor's shard
 * @param registration the version of the directory entry that is about to be removed, or 0 if there is none
 */
public record StopNotice(String name, boolean isDeletion, boolean coversShard, long registration) {
    public void write(ByteBuf out) {
        Primitives.writeString(out, name);
        out.writeBoolean(isDeletion).writeBoolean(coversShard);
        Primitives.writeVarint(out, registration);
    }

    /** Reads untrusted input. */
    public static StopNotice read(ByteBuf in) {
        return new StopNotice(
                Primitives.readString(in, ActorAddress.MAX_NAME_BYTES),
                Primitives.readByte(in) != 0,
                Primitives.readByte(in) != 0,
                Primitives.readVarint(in));
    }
}
