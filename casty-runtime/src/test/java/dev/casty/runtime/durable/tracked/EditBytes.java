package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/** Encodes and replays the edits of a tracked collection. */
final class EditBytes {
    private EditBytes() {}

    static byte[] written(Object recorded) {
        var buffer = Unpooled.buffer();
        ((TrackedCollection) recorded).writeEdits(new Packer(buffer));
        return ByteBufUtil.getBytes(buffer);
    }

    static void replay(Object recorded, byte[] written) {
        ((TrackedCollection) recorded).replay(new Unpacker(Unpooled.wrappedBuffer(written)));
    }
}
