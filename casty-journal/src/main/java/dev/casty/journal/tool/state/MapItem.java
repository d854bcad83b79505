package dev.casty.journal.tool.state;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** An entry of a MessagePack map, with its value still serialized. A state's map may repeat a key. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record MapItem(String key, byte[] value) {
    static MapItem ofString(String key, String value) {
        var out = new Packer(Unpooled.buffer());
        out.packString(value);
        return new MapItem(key, ByteBufUtil.getBytes(out.buffer()));
    }

    /** Returns no items for a value that is not a map. */
    static List<MapItem> readAll(byte[] map) {
        var in = new Unpacker(Unpooled.wrappedBuffer(map));
        var items = new ArrayList<MapItem>();
        for (int left = in.nextType() == ValueType.MAP ? in.unpackMapHeader() : 0; left > 0; left--) {
            var key = in.unpackString();
            int start = in.offset();
            in.skip();
            items.add(new MapItem(key, Arrays.copyOfRange(map, start, in.offset())));
        }
        return items;
    }

    static byte[] writeAll(List<MapItem> items) {
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(items.size());
        for (var each : items) {
            out.packString(each.key);
            out.buffer().writeBytes(each.value);
        }
        return ByteBufUtil.getBytes(out.buffer());
    }

    Unpacker reader() {
        return new Unpacker(Unpooled.wrappedBuffer(value));
    }
}
