package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;

/**
 * The owner, replicas and epoch of a shard, as recorded in its register.
 *
 * @param epoch incremented by every change of owner or replicas
 * @param owner the storage ID of the owner, or 0 if there is none
 * @param leaseTerm the owner's lease term; the assignment ends with it
 * @param replicas the stores that replicate the shard
 * @param previousReplicas the stores that remain authoritative until the epoch is opened; empty for a new shard
 * @param opened whether a quorum of the replicas has caught up with the previous ones
 * @param baseline that quorum, for the last epoch that was opened. It is stored last, and a stored assignment may
 *     lack it
 */
public record ShardAssignment(
        long epoch,
        long owner,
        long leaseTerm,
        List<Long> replicas,
        List<Long> previousReplicas,
        boolean opened,
        Baseline baseline) {
    private static final String REGISTER_PREFIX = "shard/";

    public static final ShardAssignment NONE = new ShardAssignment(0, 0, 0, List.of(), List.of(), true, Baseline.NONE);

    public ShardAssignment {
        replicas = List.copyOf(replicas);
        previousReplicas = List.copyOf(previousReplicas);
    }

    public static String register(Shard shard) {
        return REGISTER_PREFIX + shard;
    }

    /** Returns whether a register holds the assignment of a shard. */
    public static boolean isRegister(String register) {
        return register.startsWith(REGISTER_PREFIX);
    }

    /** Returns the stores that hold the acknowledged writes. */
    public List<Long> authoritativeReplicas() {
        return opened ? replicas : previousReplicas;
    }

    /** Returns the assignment for the next epoch, which its owner still has to open. */
    public ShardAssignment reassign(long newOwner, long newTerm, List<Long> newReplicas) {
        return new ShardAssignment(epoch + 1, newOwner, newTerm, newReplicas, authoritativeReplicas(), false, baseline);
    }

    /** Returns the next assignment of a shard in a shared journal. Its epoch is at least the journal's generation. */
    public ShardAssignment reassignShared(long newOwner, long newTerm, long generation) {
        return shared(Math.max(epoch + 1, generation), newOwner, newTerm);
    }

    /** Returns an assignment to the same owner that supersedes an epoch which the register has no record of. */
    public ShardAssignment afterEpoch(long other) {
        return shared(other + 1, owner, leaseTerm);
    }

    private static ShardAssignment shared(long epoch, long owner, long leaseTerm) {
        return new ShardAssignment(epoch, owner, leaseTerm, List.of(owner), List.of(), true, Baseline.NONE);
    }

    /** Returns the assignment that opens this epoch, once a quorum of its replicas is up to date. */
    public ShardAssignment open(Baseline upToDate) {
        return new ShardAssignment(epoch, owner, leaseTerm, replicas, previousReplicas, true, upToDate);
    }

    /** Returns this assignment without an owner. */
    public ShardAssignment released() {
        return new ShardAssignment(epoch, 0, 0, replicas, previousReplicas, opened, baseline);
    }

    public byte[] toBytes() {
        var out = Unpooled.buffer();
        Primitives.writeVarint(out, epoch);
        out.writeLong(owner);
        Primitives.writeVarint(out, leaseTerm);
        Primitives.writeLongs(out, replicas);
        Primitives.writeLongs(out, previousReplicas);
        out.writeBoolean(opened);
        if (!baseline.equals(Baseline.NONE)) {
            Primitives.writeVarint(out, baseline.epoch());
            Primitives.writeLongs(out, baseline.stores());
        }
        return ByteBufUtil.getBytes(out);
    }

    public static ShardAssignment of(Register register) {
        if (register.version() == 0) {
            return NONE;
        }
        var in = Unpooled.wrappedBuffer(register.value());
        return new ShardAssignment(
                Primitives.readVarint(in),
                Primitives.readLong(in),
                Primitives.readVarint(in),
                readStores(in),
                readStores(in),
                Primitives.readByte(in) != 0,
                in.isReadable() ? new Baseline(Primitives.readVarint(in), readStores(in)) : Baseline.NONE);
    }

    private static List<Long> readStores(ByteBuf in) {
        return Primitives.readList(in, Primitives.readByte(in), Primitives::readLong);
    }
}
