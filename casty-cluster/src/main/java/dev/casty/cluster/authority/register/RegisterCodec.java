package dev.casty.cluster.authority.register;

import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readLong;
import static dev.casty.cluster.wire.Primitives.readNumber;
import static dev.casty.cluster.wire.Primitives.readText;
import static dev.casty.cluster.wire.Primitives.writeNumber;
import static dev.casty.cluster.wire.Primitives.writeText;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.RegisterMessage.Accept;
import dev.casty.cluster.authority.register.RegisterMessage.Accepted;
import dev.casty.cluster.authority.register.RegisterMessage.AskNames;
import dev.casty.cluster.authority.register.RegisterMessage.Names;
import dev.casty.cluster.authority.register.RegisterMessage.Prepare;
import dev.casty.cluster.authority.register.RegisterMessage.Promise;
import dev.casty.cluster.authority.register.RegisterMessage.Recall;
import dev.casty.cluster.authority.register.RegisterMessage.Recalled;
import dev.casty.cluster.authority.register.RegisterMessage.Rejected;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.PayloadCodec;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes Paxos messages. Input is untrusted. */
public final class RegisterCodec {
    private static final int MAX_NAME_BYTES = 256;
    static final int MAX_VALUE_BYTES = 64 * 1024;

    private static final int PREPARE = 1;
    private static final int ACCEPT = 2;
    private static final int PROMISE = 3;
    private static final int ACCEPTED = 4;
    private static final int REJECTED = 5;
    private static final int ASK_NAMES = 6;
    private static final int NAMES = 7;
    private static final int RECALL = 8;
    private static final int RECALLED = 9;
    /** The maximum number of names per message, chosen so that the longest names still fit in a frame. */
    static final int MAX_NAMES = 500;

    private RegisterCodec() {}

    public static void write(ByteBuf out, RegisterMessage message) {
        int kind = switch (message) {
            case Prepare any -> PREPARE;
            case Accept any -> ACCEPT;
            case Promise any -> PROMISE;
            case Accepted any -> ACCEPTED;
            case Rejected any -> REJECTED;
            case AskNames any -> ASK_NAMES;
            case Names any -> NAMES;
            case Recall any -> RECALL;
            case Recalled any -> RECALLED;
        };
        writeText(out.writeByte(kind), message.name());
        writeBallot(out, message.ballot());
        switch (message) {
            case Accept accept -> writeRegister(out, accept.register());
            case Promise promise -> {
                writeBallot(out, promise.accepted());
                writeRegister(out, promise.register());
            }
            case Rejected rejected -> writeBallot(out, rejected.newer());
            case Names names -> {
                writeNumber(out.writeBoolean(names.last()), names.names().size());
                names.names().forEach(each -> writeText(out, each));
            }
            case Recalled recalled -> {
                writeRegister(out, recalled.register());
                writeBallot(out, recalled.accepted()); // Older versions ignore this trailing field.
            }
            case Recall any -> {}
            case AskNames any -> {}
            case Prepare any -> {}
            case Accepted any -> {}
        }
    }

    public static RegisterMessage read(ByteBuf in) {
        int kind = readByte(in);
        var name = readText(in, MAX_NAME_BYTES);
        var ballot = readBallot(in);
        return switch (kind) {
            case PREPARE -> new Prepare(name, ballot);
            case ACCEPT -> new Accept(name, ballot, readRegister(in));
            case PROMISE -> new Promise(name, ballot, readBallot(in), readRegister(in));
            case ACCEPTED -> new Accepted(name, ballot);
            case REJECTED -> new Rejected(name, ballot, readBallot(in));
            case ASK_NAMES -> new AskNames(name, ballot);
            case NAMES -> readNames(name, ballot, in);
            case RECALL -> new Recall(name, ballot);
            case RECALLED ->
                new Recalled(name, ballot, readRegister(in), in.isReadable() ? readBallot(in) : Ballot.UNKNOWN);
            default -> throw new MalformedException("unknown Paxos message kind " + kind);
        };
    }

    private static Names readNames(String name, Ballot ballot, ByteBuf in) {
        boolean last = readByte(in) != 0;
        int size = readNumber(in, MAX_NAMES);
        var names = new ArrayList<String>();
        for (int i = 0; i < size; i++) {
            names.add(readText(in, MAX_NAME_BYTES));
        }
        return new Names(name, ballot, List.copyOf(names), last);
    }

    static void writeBallot(ByteBuf out, Ballot ballot) {
        writeNumber(out, ballot.number());
        out.writeLong(ballot.proposer());
    }

    static Ballot readBallot(ByteBuf in) {
        return new Ballot(readNumber(in), readLong(in));
    }

    static void writeRegister(ByteBuf out, Register register) {
        writeNumber(out, register.version());
        PayloadCodec.writeBytes(out, register.value());
    }

    static Register readRegister(ByteBuf in) {
        return new Register(readNumber(in), PayloadCodec.readBytes(in, MAX_VALUE_BYTES));
    }
}
