package dev.casty.cluster.wire;

import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readList;
import static dev.casty.cluster.wire.Primitives.readLong;
import static dev.casty.cluster.wire.Primitives.readPeer;
import static dev.casty.cluster.wire.Primitives.readVarint;
import static dev.casty.cluster.wire.Primitives.writePeer;
import static dev.casty.cluster.wire.Primitives.writeVarint;

import dev.casty.cluster.membership.MemberStatus;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.membership.Rumor;
import dev.casty.cluster.membership.SwimMessage;
import dev.casty.cluster.membership.SwimMessage.Ack;
import dev.casty.cluster.membership.SwimMessage.Compare;
import dev.casty.cluster.membership.SwimMessage.Gossip;
import dev.casty.cluster.membership.SwimMessage.Nack;
import dev.casty.cluster.membership.SwimMessage.Ping;
import dev.casty.cluster.membership.SwimMessage.PingRequest;
import dev.casty.cluster.membership.SwimMessage.State;
import dev.casty.cluster.membership.SwimMessage.WrongPeer;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/**
 * Serializes a {@link SwimMessage} as a kind byte, its fields and its rumors. The sender is omitted, because the
 * connection identifies it.
 */
public final class SwimCodec {
    private static final int PING = 1;
    private static final int ACK = 2;
    private static final int PING_REQUEST = 3;
    private static final int NACK = 4;
    private static final int WRONG_PEER = 5;
    private static final int GOSSIP = 6;
    private static final int COMPARE = 7;
    private static final int STATE = 8;

    private static final int MAX_RUMORS = 4096;
    private static final int MAX_DIGESTS = 64;
    private static final List<MemberStatus> STATUSES =
            List.of(MemberStatus.ALIVE, MemberStatus.SUSPECT, MemberStatus.FAILED, MemberStatus.LEFT);

    private SwimCodec() {}

    public static void write(ByteBuf out, SwimMessage message) {
        switch (message) {
            case Ping ping -> {
                writeVarint(out.writeByte(PING), ping.number());
                writePeer(out, ping.to());
            }
            case Ack ack -> writeVarint(out.writeByte(ACK), ack.number());
            case PingRequest request -> {
                writeVarint(out.writeByte(PING_REQUEST), request.number());
                writePeer(out, request.target());
            }
            case Nack nack -> writeVarint(out.writeByte(NACK), nack.number());
            case WrongPeer wrongPeer -> writePeer(out.writeByte(WRONG_PEER), wrongPeer.intended());
            case Gossip _ -> out.writeByte(GOSSIP);
            case Compare compare -> {
                writeVarint(out.writeByte(COMPARE), compare.digests().size());
                compare.digests().forEach(out::writeLong);
            }
            case State state -> out.writeByte(STATE).writeLong(state.wanted());
        }
        writeRumors(out, message.rumors());
    }

    private static void writeRumors(ByteBuf out, List<Rumor> rumors) {
        writeVarint(out, rumors.size());
        for (var each : rumors) {
            writePeer(out, each.peer());
            out.writeByte(STATUSES.indexOf(each.status()));
            writeVarint(out, each.incarnation());
            out.writeLong(each.accuser());
        }
    }

    /** Reads a message that must fill the buffer, so that garbage with a valid prefix is rejected. */
    public static SwimMessage read(ByteBuf in, Peer from) {
        var message = readMessage(in, from);
        if (in.isReadable()) {
            throw new MalformedException(
                    "expected the end of a membership message, found " + in.readableBytes() + " more bytes");
        }
        return message;
    }

    private static SwimMessage readMessage(ByteBuf in, Peer from) {
        int kind = readByte(in);
        return switch (kind) {
            case PING -> {
                long number = readVarint(in);
                yield new Ping(from, readPeer(in), number, readRumors(in));
            }
            case ACK -> new Ack(from, readVarint(in), readRumors(in));
            case PING_REQUEST -> {
                long number = readVarint(in);
                yield new PingRequest(from, readPeer(in), number, readRumors(in));
            }
            case NACK -> new Nack(from, readVarint(in), readRumors(in));
            case WRONG_PEER -> new WrongPeer(from, readPeer(in), readRumors(in));
            case GOSSIP -> new Gossip(from, readRumors(in));
            case COMPARE -> new Compare(from, readDigests(in), readRumors(in));
            case STATE -> new State(from, readLong(in), readRumors(in));
            default -> throw new MalformedException("unknown membership message kind " + kind);
        };
    }

    private static List<Long> readDigests(ByteBuf in) {
        return List.copyOf(readList(in, readVarint(in, MAX_DIGESTS), Primitives::readLong));
    }

    private static List<Rumor> readRumors(ByteBuf in) {
        var rumors = new ArrayList<Rumor>();
        for (int left = readVarint(in, MAX_RUMORS); left > 0; left--) {
            var peer = readPeer(in);
            int status = readByte(in);
            if (status >= STATUSES.size()) {
                throw new MalformedException("unknown member status " + status);
            }
            rumors.add(new Rumor(peer, STATUSES.get(status), readVarint(in, Integer.MAX_VALUE - 1), readLong(in)));
        }
        return List.copyOf(rumors);
    }
}
