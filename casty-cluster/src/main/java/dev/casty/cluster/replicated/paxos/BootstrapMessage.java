package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * A node's view of the bootstrap, which nodes exchange until the first voter configuration is committed.
 *
 * @param wantsReply whether the recipient should respond with its own view
 * @param founders the founders that the sender is configured with
 * @param index the sender's index in that list, or -1 if it is not a founder
 * @param store the sender's storage ID
 * @param agreedVoters the voters that the sender has agreed to; empty if it has not agreed yet
 * @param committed whether the sender knows that all founders have agreed
 */
public record BootstrapMessage(
        boolean wantsReply,
        List<NodeAddress> founders,
        int index,
        long store,
        List<Long> agreedVoters,
        boolean committed) {

    private static final int WANTS_REPLY = 1;
    private static final int COMMITTED = 2;

    public void write(ByteBuf out) {
        out.writeByte((wantsReply ? WANTS_REPLY : 0) | (committed ? COMMITTED : 0))
                .writeByte(index + 1);
        out.writeLong(store).writeByte(founders.size());
        for (var each : founders) {
            Primitives.writeString(out, each.host());
            Primitives.writeVarint(out, each.port());
        }
        Primitives.writeLongs(out, agreedVoters);
    }

    /** Reads a message from untrusted input. */
    public static BootstrapMessage read(ByteBuf in) {
        int flags = Primitives.readByte(in);
        int index = Primitives.readByte(in) - 1;
        long store = Primitives.readLong(in);
        var founders = VoterConfig.readList(in, BootstrapMessage::readAddress);
        var agreedVoters = VoterConfig.readStores(in);
        if (index >= founders.size()) {
            throw new MalformedException("expected a founder index below " + founders.size() + ", but found " + index);
        }
        return new BootstrapMessage(
                (flags & WANTS_REPLY) != 0, founders, index, store, agreedVoters, (flags & COMMITTED) != 0);
    }

    private static NodeAddress readAddress(ByteBuf in) {
        var host = Primitives.readString(in, NodeAddress.MAX_HOST_BYTES);
        int port = Primitives.readVarint(in, 0xffff);
        if (host.isBlank()) {
            throw new MalformedException("a founder's host must not be blank");
        }
        return new NodeAddress(host, port);
    }
}
