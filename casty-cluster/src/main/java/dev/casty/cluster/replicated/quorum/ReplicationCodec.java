package dev.casty.cluster.replicated.quorum;

import static dev.casty.cluster.wire.PayloadCodec.readEntries;
import static dev.casty.cluster.wire.PayloadCodec.readEntry;
import static dev.casty.cluster.wire.PayloadCodec.writeEntries;
import static dev.casty.cluster.wire.PayloadCodec.writeEntry;
import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readList;
import static dev.casty.cluster.wire.Primitives.readString;
import static dev.casty.cluster.wire.Primitives.readVarint;
import static dev.casty.cluster.wire.Primitives.writeString;
import static dev.casty.cluster.wire.Primitives.writeVarint;

import dev.casty.cluster.replicated.quorum.ReplicationMessage.Ack;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Append;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Drop;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetch;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetched;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Heads;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Install;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.KeyHead;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.RoundFailed;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.StaleEpoch;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.StartRound;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.MalformedException;
import io.netty.buffer.ByteBuf;

/** Encodes and decodes replication messages. Input is untrusted, so every length is checked against the buffer. */
public final class ReplicationCodec {

    private static final int START_ROUND = 1;
    private static final int FETCH = 2;
    private static final int INSTALL = 3;
    private static final int DROP = 4;
    private static final int APPEND = 5;
    private static final int HEADS = 6;
    private static final int FETCHED = 7;
    private static final int ACK = 8;
    private static final int ROUND_FAILED = 9;
    private static final int STALE_EPOCH = 10;

    private static final int FIRST = 1;
    private static final int LAST = 2;

    private ReplicationCodec() {}

    public static void write(ByteBuf out, ReplicationMessage message) {
        out.writeByte(kindOf(message));
        message.shard().write(out);
        writeVarint(out, message.epoch());
        switch (message) {
            case StartRound read -> writeVarint(out, read.round());
            case Fetch fetch -> writeString(out, fetch.key());
            case Install install -> {
                writeChange(out, install);
                writeChunk(out, install.chunk());
            }
            case Drop drop -> writeChange(out, drop);
            case Append append -> {
                writeChange(out, append);
                writeHead(out, append.head());
                writeEntry(out, append.entry());
            }
            case Heads heads -> writeHeads(out, heads);
            case Fetched fetched -> {
                writeString(out, fetched.key());
                writeChunk(out, fetched.chunk());
            }
            case Ack ack -> {
                writeVarint(out, ack.round());
                writeVarint(out, ack.index());
            }
            case RoundFailed lost -> writeVarint(out, lost.round());
            case StaleEpoch refused -> writeVarint(out, refused.newer());
        }
    }

    private static int kindOf(ReplicationMessage message) {
        return switch (message) {
            case StartRound _ -> START_ROUND;
            case Fetch _ -> FETCH;
            case Install _ -> INSTALL;
            case Drop _ -> DROP;
            case Append _ -> APPEND;
            case Heads _ -> HEADS;
            case Fetched _ -> FETCHED;
            case Ack _ -> ACK;
            case RoundFailed _ -> ROUND_FAILED;
            case StaleEpoch _ -> STALE_EPOCH;
        };
    }

    private static void writeChange(ByteBuf out, ReplicationMessage.Write change) {
        writeVarint(out, change.round());
        writeVarint(out, change.index());
        writeString(out, change.key());
    }

    private static void writeChunk(ByteBuf out, StateChunk chunk) {
        out.writeByte((chunk.first() ? FIRST : 0) | (chunk.last() ? LAST : 0));
        writeHead(out, chunk.head());
        writeEntries(out, chunk.entries());
    }

    private static void writeHeads(ByteBuf out, Heads heads) {
        writeVarint(out, heads.round());
        out.writeBoolean(heads.last());
        writeVarint(out, heads.heads().size());
        for (var each : heads.heads()) {
            writeString(out, each.key());
            writeHead(out, each.head());
        }
    }

    static void writeHead(ByteBuf out, ReplicaHead head) {
        writeVarint(out, head.epoch());
        writeVarint(out, head.sequence());
    }

    public static ReplicationMessage read(ByteBuf in) {
        int kind = readByte(in);
        var shard = Shard.read(in);
        long epoch = readVarint(in);
        return switch (kind) {
            case START_ROUND -> new StartRound(shard, epoch, readRound(in));
            case FETCH -> new Fetch(shard, epoch, readKey(in));
            case INSTALL -> new Install(shard, epoch, readRound(in), readVarint(in), readKey(in), readChunk(in));
            case DROP -> new Drop(shard, epoch, readRound(in), readVarint(in), readKey(in));
            case APPEND ->
                new Append(shard, epoch, readRound(in), readVarint(in), readKey(in), readHead(in), readEntry(in));
            case HEADS -> readHeads(shard, epoch, in);
            case FETCHED -> new Fetched(shard, epoch, readKey(in), readChunk(in));
            case ACK -> new Ack(shard, epoch, readRound(in), readVarint(in));
            case ROUND_FAILED -> new RoundFailed(shard, epoch, readRound(in));
            case STALE_EPOCH -> new StaleEpoch(shard, epoch, readVarint(in));
            default -> throw new MalformedException("unknown replication message kind " + kind);
        };
    }

    private static int readRound(ByteBuf in) {
        return readVarint(in, Integer.MAX_VALUE);
    }

    private static String readKey(ByteBuf in) {
        return readString(in, ShardedName.MAX_KEY_BYTES);
    }

    private static StateChunk readChunk(ByteBuf in) {
        int flags = readByte(in);
        return new StateChunk((flags & FIRST) != 0, (flags & LAST) != 0, readHead(in), readEntries(in));
    }

    private static ReplicationMessage readHeads(Shard shard, long epoch, ByteBuf in) {
        int round = readRound(in);
        boolean last = readByte(in) != 0;
        // Each head takes at least three bytes.
        int count = readVarint(in, in.readableBytes());
        var keyHeads = readList(in, count, rest -> new KeyHead(readKey(rest), readHead(rest)));
        return new Heads(shard, epoch, round, last, keyHeads);
    }

    static ReplicaHead readHead(ByteBuf in) {
        return new ReplicaHead(readVarint(in), readVarint(in));
    }
}
