package dev.casty.cluster.replicated.paxos;

import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readList;
import static dev.casty.cluster.wire.Primitives.readLong;
import static dev.casty.cluster.wire.Primitives.readString;
import static dev.casty.cluster.wire.Primitives.readVarint;
import static dev.casty.cluster.wire.Primitives.writeString;
import static dev.casty.cluster.wire.Primitives.writeVarint;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Accept;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Accepted;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ListNames;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Names;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Prepare;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Promise;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadResult;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadValue;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Rejected;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.PayloadCodec;
import io.netty.buffer.ByteBuf;
import java.util.List;

/** Encodes and decodes Paxos messages. Input is untrusted. */
public final class PaxosCodec {
    private static final int MAX_NAME_BYTES = 256;
    static final int MAX_VALUE_BYTES = 64 * 1024;

    private static final int PREPARE = 1;
    private static final int ACCEPT = 2;
    private static final int PROMISE = 3;
    private static final int ACCEPTED = 4;
    private static final int REJECTED = 5;
    private static final int LIST_NAMES = 6;
    private static final int NAMES = 7;
    private static final int READ_VALUE = 8;
    private static final int READ_RESULT = 9;
    /** The maximum number of names per message, chosen so that the longest names still fit in a frame. */
    static final int MAX_NAMES = 500;

    private PaxosCodec() {}

    public static void write(ByteBuf out, PaxosMessage message) {
        int kind = switch (message) {
            case Prepare _ -> PREPARE;
            case Accept _ -> ACCEPT;
            case Promise _ -> PROMISE;
            case Accepted _ -> ACCEPTED;
            case Rejected _ -> REJECTED;
            case ListNames _ -> LIST_NAMES;
            case Names _ -> NAMES;
            case ReadValue _ -> READ_VALUE;
            case ReadResult _ -> READ_RESULT;
        };
        writeString(out.writeByte(kind), message.name());
        writeBallot(out, message.ballot());
        switch (message) {
            case Accept accept -> writeRegister(out, accept.register());
            case Promise promise -> {
                writeBallot(out, promise.accepted());
                writeRegister(out, promise.register());
            }
            case Rejected rejected -> writeBallot(out, rejected.newer());
            case Names names -> {
                writeVarint(out.writeBoolean(names.last()), names.names().size());
                names.names().forEach(each -> writeString(out, each));
            }
            case ReadResult result -> {
                writeRegister(out, result.register());
                writeBallot(out, result.accepted());
            }
            case ReadValue _ -> {}
            case ListNames _ -> {}
            case Prepare _ -> {}
            case Accepted _ -> {}
        }
    }

    public static PaxosMessage read(ByteBuf in) {
        int kind = readByte(in);
        var name = readString(in, MAX_NAME_BYTES);
        var ballot = readBallot(in);
        return switch (kind) {
            case PREPARE -> new Prepare(name, ballot);
            case ACCEPT -> new Accept(name, ballot, readRegister(in));
            case PROMISE -> new Promise(name, ballot, readBallot(in), readRegister(in));
            case ACCEPTED -> new Accepted(name, ballot);
            case REJECTED -> new Rejected(name, ballot, readBallot(in));
            case LIST_NAMES -> new ListNames(name, ballot);
            case NAMES -> readNames(name, ballot, in);
            case READ_VALUE -> new ReadValue(name, ballot);
            case READ_RESULT -> new ReadResult(name, ballot, readRegister(in), readBallot(in));
            default -> throw new MalformedException("unknown Paxos message kind " + kind);
        };
    }

    private static Names readNames(String name, Ballot ballot, ByteBuf in) {
        boolean last = readByte(in) != 0;
        var names = readList(in, readVarint(in, MAX_NAMES), rest -> readString(rest, MAX_NAME_BYTES));
        return new Names(name, ballot, List.copyOf(names), last);
    }

    static void writeBallot(ByteBuf out, Ballot ballot) {
        writeVarint(out, ballot.number());
        out.writeLong(ballot.proposer());
    }

    static Ballot readBallot(ByteBuf in) {
        return new Ballot(readVarint(in), readLong(in));
    }

    static void writeRegister(ByteBuf out, Register register) {
        writeVarint(out, register.version());
        PayloadCodec.writeBytes(out, register.value());
    }

    static Register readRegister(ByteBuf in) {
        return new Register(readVarint(in), PayloadCodec.readBytes(in, MAX_VALUE_BYTES));
    }
}
