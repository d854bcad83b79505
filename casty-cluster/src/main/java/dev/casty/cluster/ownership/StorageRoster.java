package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/** The storage IDs across which the cluster distributes its shards, as recorded in a register. */
public record StorageRoster(SortedSet<Long> stores) {
    public static final String REGISTER = "stores";

    public static StorageRoster of(Register register) {
        var stores = new TreeSet<Long>();
        var in = Unpooled.wrappedBuffer(register.value());
        while (in.isReadable()) {
            stores.add(Primitives.readLong(in));
        }
        return new StorageRoster(stores);
    }

    StorageRoster with(Collection<Long> others) {
        var more = new TreeSet<>(stores);
        more.addAll(others);
        return new StorageRoster(more);
    }

    StorageRoster without(long store) {
        var fewer = new TreeSet<>(stores);
        fewer.remove(store);
        return new StorageRoster(fewer);
    }

    byte[] toBytes() {
        var out = Unpooled.buffer();
        stores.forEach(out::writeLong);
        return ByteBufUtil.getBytes(out);
    }
}
