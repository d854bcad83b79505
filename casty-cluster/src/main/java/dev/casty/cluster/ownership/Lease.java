package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/**
 * The contents of a node's lease register, which determines whether the node may own shards.
 *
 * @param tenure incremented whenever the node acquires the lease; ownership from earlier terms is void
 * @param beat incremented by each renewal
 * @param ended whether the term has ended, which is permanent
 * @param age the {@linkplain StoreAge generation} of the node's journal, or 0 if unknown
 */
public record Lease(long tenure, long beat, boolean ended, long age) {
    static final Lease NONE = new Lease(0, 0, true, 0);

    /** Returns the name of a store's lease register. */
    public static String register(long store) {
        return "lease/" + Long.toHexString(store);
    }

    Lease renewed() {
        return new Lease(tenure, beat + 1, false, age);
    }

    Lease over() {
        return new Lease(tenure, beat, true, age);
    }

    Lease successor() {
        return new Lease(tenure + 1, 0, false, age);
    }

    Lease at(long newAge) {
        return new Lease(tenure, beat, ended, newAge);
    }

    byte[] toBytes() {
        var out = Unpooled.buffer();
        Primitives.writeNumber(out, tenure);
        Primitives.writeNumber(out, beat);
        out.writeBoolean(ended);
        Primitives.writeNumber(out, age);
        return ByteBufUtil.getBytes(out);
    }

    /** Decodes a register. Earlier versions write no store generation. */
    public static Lease of(Register register) {
        if (register.version() == 0) {
            return NONE;
        }
        var in = Unpooled.wrappedBuffer(register.value());
        return new Lease(
                Primitives.readNumber(in),
                Primitives.readNumber(in),
                Primitives.readByte(in) != 0,
                in.isReadable() ? Primitives.readNumber(in) : 0);
    }
}
