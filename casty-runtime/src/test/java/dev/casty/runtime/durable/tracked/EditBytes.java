package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Encodes and replays the edits of a tracked collection. */
final class EditBytes {
    private EditBytes() {}

    static byte[] written(Object recorded) {
        var buffer = Unpooled.buffer();
        ((TrackedCollection) recorded).writeEdits(new Packer(buffer));
        return ByteBufUtil.getBytes(buffer);
    }

    /** Encodes a collection of numbers, or a map from numbers to texts. */
    static byte[] whole(Object collection, boolean isMap) {
        var out = new Packer(Unpooled.buffer());
        if (isMap) {
            Codecs.linkedHashMap(Codecs.INTEGER, Codecs.STRING)
                    .write(out, new LinkedHashMap<>(Calls.<Map<Integer, String>>cast(collection)));
        } else {
            Codecs.list(Codecs.INTEGER).write(out, new ArrayList<>(Calls.<Collection<Integer>>cast(collection)));
        }
        return ByteBufUtil.getBytes(out.buffer());
    }

    /** Decodes the elements or entries of such a collection. */
    static List<Object> elements(byte[] whole, boolean isMap) {
        var in = new Unpacker(Unpooled.wrappedBuffer(whole));
        return new ArrayList<>(
                isMap
                        ? in.unpack(Codecs.linkedHashMap(Codecs.INTEGER, Codecs.STRING))
                                .entrySet()
                        : in.unpack(Codecs.list(Codecs.INTEGER)));
    }

    static void replay(Object recorded, byte[] written) {
        ((TrackedCollection) recorded).replay(new Unpacker(Unpooled.wrappedBuffer(written)));
    }
}
