package dev.casty.cluster.sharedjournal.admission;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * A control frame of the proof that two nodes share a journal.
 *
 * @param recipient the uid of the process that the message is meant for; another process at its address ignores it
 */
record ProofMessage(Kind kind, long recipient) {
    /** Membership frames start with a lower byte, and those of the founders with a higher one. */
    private static final int FIRST_CODE = 32;

    private static final List<Kind> KINDS = List.of(Kind.CHALLENGE, Kind.CONFIRM, Kind.DENY);

    enum Kind {
        /** The sender has found the recipient's marker, and asks the recipient to look for the sender's. */
        CHALLENGE,
        /** The challenger's marker was found. */
        CONFIRM,
        /** The challenger's marker is missing. */
        DENY
    }

    static boolean isIn(ByteBuf frame) {
        int index = frame.isReadable() ? frame.getByte(frame.readerIndex()) - FIRST_CODE : -1;
        return index >= 0 && index < KINDS.size();
    }

    /** Reads a frame for which {@link #isIn} is true.  */
    static ProofMessage read(ByteBuf frame) {
        return new ProofMessage(KINDS.get(Primitives.readByte(frame) - FIRST_CODE), Primitives.readLong(frame));
    }

    ByteBuf write(ByteBuf out) {
        return out.writeByte(FIRST_CODE + KINDS.indexOf(kind)).writeLong(recipient);
    }
}
