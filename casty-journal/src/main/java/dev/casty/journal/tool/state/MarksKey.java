package dev.casty.journal.tool.state;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.tool.console.UsageException;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** An entry has the key {@code @} twice, for its marks and its types. In an export file, the first is {@code @marks}. */
final class MarksKey {
    private static final String STORED = "@";
    private static final String EXPORTED = "@marks";
    private static final String EDITS = "@edits";

    private MarksKey() {}

    static byte[] exported(byte[] snapshot) {
        return renamed(snapshot, keys -> {
            if (keys.indexOf(STORED) < keys.lastIndexOf(STORED)) {
                keys.set(keys.indexOf(STORED), EXPORTED);
            }
        });
    }

    static byte[] stored(byte[] state) {
        return renamed(state, keys -> {
            if (keys.contains(EXPORTED) && keys.indexOf(STORED) < keys.indexOf(EXPORTED)) {
                throw new UsageException(
                        "\"" + EXPORTED + "\" must be followed by \"" + STORED + "\", as written by `export`");
            }
            keys.replaceAll(each -> each.equals(EXPORTED) ? STORED : each);
        });
    }

    private static byte[] renamed(byte[] map, Consumer<List<String>> renaming) {
        var in = new Unpacker(Unpooled.wrappedBuffer(map));
        if (in.nextType() != ValueType.MAP) {
            return map;
        }
        var keys = new ArrayList<String>();
        var values = new ArrayList<byte[]>();
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            keys.add(in.unpackString());
            int start = in.offset();
            in.skip();
            var value = Arrays.copyOfRange(map, start, in.offset());
            values.add(keys.getLast().equals(EDITS) ? renamed(value, renaming) : value);
        }
        renaming.accept(keys);
        var out = new Packer(Unpooled.buffer(map.length));
        out.packMapHeader(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            out.packString(keys.get(i));
            out.buffer().writeBytes(values.get(i));
        }
        return ByteBufUtil.getBytes(out.buffer());
    }
}
