package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replication.Baseline;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/**
 * The owner, replicas and epoch of a shard, as recorded in its register.
 *
 * @param epoch incremented by every change of owner or replicas
 * @param owner the storage ID of the owner, or 0 if there is none
 * @param tenure the owner's lease term; the assignment ends with it
 * @param replicas the stores that replicate the shard
 * @param former the stores that remain authoritative until the epoch is opened; empty for a new shard
 * @param opened whether a quorum of the replicas has caught up with the previous ones
 * @param baseline that quorum, for the last epoch that was opened. It is stored last: earlier versions don't read it,
 *     and omit it from the assignments they write, so it never describes the wrong epoch
 */
record Grant(
        long epoch,
        long owner,
        long tenure,
        List<Long> replicas,
        List<Long> former,
        boolean opened,
        Baseline baseline) {
    static final Grant NONE = new Grant(0, 0, 0, List.of(), List.of(), true, Baseline.NONE);

    Grant {
        replicas = List.copyOf(replicas);
        former = List.copyOf(former);
    }

    static String register(Shard shard) {
        return "shard/" + shard;
    }

    /** Returns the stores that hold the acknowledged writes. */
    List<Long> active() {
        return opened ? replicas : former;
    }

    /** Returns the assignment for the next epoch, which its owner still has to open. */
    Grant to(long newOwner, long newTenure, List<Long> newReplicas) {
        return new Grant(epoch + 1, newOwner, newTenure, newReplicas, active(), false, baseline);
    }

    /** Returns the next assignment of a shard in a shared journal. Its epoch is at least the journal's generation. */
    Grant sharedTo(long newOwner, long newTenure, long generation) {
        return shared(Math.max(epoch + 1, generation), newOwner, newTenure);
    }

    /** Returns an assignment to the same owner that supersedes an epoch which the register has no record of. */
    Grant after(long other) {
        return shared(other + 1, owner, tenure);
    }

    private static Grant shared(long epoch, long owner, long tenure) {
        return new Grant(epoch, owner, tenure, List.of(owner), List.of(), true, Baseline.NONE);
    }

    /** Returns the assignment that opens this epoch, once a quorum of its replicas is up to date. */
    Grant open(Baseline upToDate) {
        return new Grant(epoch, owner, tenure, replicas, former, true, upToDate);
    }

    /** Returns this assignment without an owner. */
    Grant released() {
        return new Grant(epoch, 0, 0, replicas, former, opened, baseline);
    }

    byte[] toBytes() {
        var out = Unpooled.buffer();
        Primitives.writeNumber(out, epoch);
        out.writeLong(owner);
        Primitives.writeNumber(out, tenure);
        writeStores(out, replicas);
        writeStores(out, former);
        out.writeBoolean(opened);
        if (!baseline.equals(Baseline.NONE)) {
            Primitives.writeNumber(out, baseline.epoch());
            writeStores(out, baseline.stores());
        }
        return ByteBufUtil.getBytes(out);
    }

    static Grant of(Register register) {
        if (register.version() == 0) {
            return NONE;
        }
        var in = Unpooled.wrappedBuffer(register.value());
        return new Grant(
                Primitives.readNumber(in),
                Primitives.readLong(in),
                Primitives.readNumber(in),
                readStores(in),
                readStores(in),
                Primitives.readByte(in) != 0,
                in.isReadable() ? new Baseline(Primitives.readNumber(in), readStores(in)) : Baseline.NONE);
    }

    private static void writeStores(ByteBuf out, List<Long> stores) {
        out.writeByte(stores.size());
        stores.forEach(out::writeLong);
    }

    private static List<Long> readStores(ByteBuf in) {
        int count = Primitives.readByte(in);
        var stores = new ArrayList<Long>(count);
        for (int at = 0; at < count; at++) {
            stores.add(Primitives.readLong(in));
        }
        return stores;
    }
}
