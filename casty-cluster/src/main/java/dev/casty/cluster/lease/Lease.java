package dev.casty.cluster.lease;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/**
 * The contents of a node's lease register, which determines whether the node may own shards.
 *
 * @param term incremented whenever the node acquires the lease; ownership from earlier terms is void
 * @param renewals incremented by each renewal
 * @param ended whether the term has ended, which is permanent
 * @param storeGeneration the {@linkplain StoreGeneration generation} of the node's journal, or 0 if unknown
 */
public record Lease(long term, long renewals, boolean ended, long storeGeneration) {
    static final Lease NONE = new Lease(0, 0, true, 0);

    /** Returns the name of a store's lease register. */
    public static String register(long store) {
        return "lease/" + Long.toHexString(store);
    }

    Lease renewed() {
        return new Lease(term, renewals + 1, false, storeGeneration);
    }

    Lease terminated() {
        return new Lease(term, renewals, true, storeGeneration);
    }

    Lease nextTerm() {
        return new Lease(term + 1, 0, false, storeGeneration);
    }

    Lease withStoreGeneration(long generation) {
        return new Lease(term, renewals, ended, generation);
    }

    byte[] toBytes() {
        var out = Unpooled.buffer();
        Primitives.writeVarint(out, term);
        Primitives.writeVarint(out, renewals);
        out.writeBoolean(ended);
        Primitives.writeVarint(out, storeGeneration);
        return ByteBufUtil.getBytes(out);
    }

    /** Decodes a register. A stored lease may lack the store generation. */
    public static Lease of(Register register) {
        if (register.version() == 0) {
            return NONE;
        }
        var in = Unpooled.wrappedBuffer(register.value());
        return new Lease(
                Primitives.readVarint(in),
                Primitives.readVarint(in),
                Primitives.readByte(in) != 0,
                in.isReadable() ? Primitives.readVarint(in) : 0);
    }
}
