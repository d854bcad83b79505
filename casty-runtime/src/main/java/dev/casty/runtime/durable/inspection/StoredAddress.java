package dev.casty.runtime.durable.inspection;

import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import io.netty.buffer.Unpooled;

/**
 * The address of an effect's receiver, decoded without a running system.
 *
 * @param type the stable name of the actor's class
 * @param path the actor's path, or only its name if it is a clustered actor without replicas
 */
public record StoredAddress(String type, String path) {
    public static StoredAddress read(byte[] address) {
        var in = new Unpacker(Unpooled.wrappedBuffer(address));
        in.unpackArrayHeader();
        return new StoredAddress(in.unpackString(), readPath(in));
    }

    /** The path is a plain string, or the only part of a cluster's address that has a slash. */
    private static String readPath(Unpacker in) {
        if (in.nextType() == ValueType.STRING) {
            return in.unpackString();
        }
        for (int parts = in.unpackArrayHeader(); parts > 0; parts--) {
            if (in.nextType() != ValueType.STRING) {
                in.skip();
                continue;
            }
            var text = in.unpackString();
            if (text.indexOf('/') >= 0) {
                return text;
            }
        }
        return "?";
    }
}
