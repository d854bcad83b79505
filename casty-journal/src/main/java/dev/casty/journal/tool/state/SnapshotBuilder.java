package dev.casty.journal.tool.state;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.tracked.RawEdits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/** Builds a snapshot entry: a map from field names to values, plus the edits that only the actor's class can apply. */
final class SnapshotBuilder {
    private final ByteBuf values = Unpooled.buffer();
    private final ByteBuf edits = Unpooled.buffer();
    private int valueCount;
    private int editCount;

    void put(String name, String value) {
        packer(values, name).packString(value);
        valueCount++;
    }

    /** Adds the values' type signatures, among the edits if versions that predate signatures must find them there. */
    void putSignatures(String name, String signatures, boolean amongEdits) {
        packer(amongEdits ? edits : values, name).packString(signatures);
        if (amongEdits) {
            editCount++;
        } else {
            valueCount++;
        }
    }

    /** Adds a base value with its edits applied. Edits that can't be applied are kept for {@link #putEdits}. */
    void put(String name, byte[] base, byte[] pendingEdits) {
        var value = base;
        if (pendingEdits.length > 0) {
            try {
                value = RawEdits.applyKeepingOrder(base, pendingEdits);
            } catch (CodecException e) {
                packer(edits, name).buffer().writeBytes(RawEdits.concat(pendingEdits));
                editCount++;
            }
        }
        packer(values, name).buffer().writeBytes(value);
        valueCount++;
    }

    /** Adds the unapplied edits under this key. Call it once, after adding the values that they belong to. */
    void putEdits(String name) {
        if (editCount > 0) {
            packer(values, name).packMapHeader(editCount);
            values.writeBytes(edits);
            valueCount++;
        }
    }

    private static Packer packer(ByteBuf out, String name) {
        var packer = new Packer(out);
        packer.packString(name);
        return packer;
    }

    byte[] toBytes() {
        var out = Unpooled.buffer(values.readableBytes() + Long.BYTES);
        new Packer(out).packMapHeader(valueCount);
        return ByteBufUtil.getBytes(out.writeBytes(values));
    }
}
