package dev.casty.runtime.durable.parts;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An encoded event. Its number follows from its place in an {@link EventWindow}.
 *
 * @param run see {@link LogPosition#run}
 */
public record StoredEvent(long run, StoredMessage message) {
    /** The array length of an event that has the run and the class of the one before it. */
    private static final int SHORT = 1;

    private static final int FULL = 4;
    private static final int OVERHEAD_BYTES = 20;

    /** Returns an upper estimate of the encoded size. */
    public int size() {
        return message.bytes().length
                + message.type().length()
                + message.signature().length()
                + OVERHEAD_BYTES;
    }

    /** Writes each event as one array. */
    public static void writeAll(List<StoredEvent> events, @Nullable StoredEvent before, Packer out) {
        var previous = before;
        for (var event : events) {
            if (previous != null && event.continues(previous)) {
                out.packArrayHeader(SHORT);
            } else {
                out.packArrayHeader(FULL);
                out.packLong(event.run);
                out.packString(event.message.type());
                out.packString(event.message.signature());
            }
            out.packBinary(event.message.bytes());
            previous = event;
        }
    }

    private boolean continues(StoredEvent previous) {
        return run == previous.run
                && message.type().equals(previous.message.type())
                && message.signature().equals(previous.message.signature());
    }

    /** Reads the contents of an array of this length. */
    public static StoredEvent read(int length, @Nullable StoredEvent previous, Unpacker in) {
        if (length == FULL) {
            return new StoredEvent(in.unpackLong(), StoredMessage.read(in));
        } else if (length != SHORT || previous == null) {
            throw new CodecException("expected an event, but found an array of " + length + " values");
        }
        var like = previous.message;
        return new StoredEvent(previous.run, new StoredMessage(like.type(), like.signature(), in.unpackBinary()));
    }
}
