package dev.casty.runtime.durable.parts;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An encoded event, or a placeholder for one that only the event log has. Its number follows from its place in an
 * {@link EventWindow}.
 *
 * @param run see {@link LogPosition#run}
 */
public record StoredEvent(long run, StoredMessage message) {
    /** The array length of an event that has the run and the class of the one before it. */
    private static final int SHORT = 1;

    private static final int FULL = 4;
    private static final int OVERHEAD_BYTES = 20;

    /** Of consecutive placeholders, a state stores only the last one's run. Real runs are odd. */
    public static final long UNKNOWN_RUN = 0;

    private static final StoredMessage LOGGED = new StoredMessage("(in the event log)", "", new byte[0]);

    static StoredEvent placeholder(long run) {
        return new StoredEvent(run, LOGGED);
    }

    @SuppressWarnings("ReferenceEquality") // no decoded message is this instance
    public boolean isPlaceholder() {
        return message == LOGGED;
    }

    /** Returns an upper estimate of the encoded size. A placeholder is smaller than any event. */
    public int size() {
        if (isPlaceholder()) {
            return OVERHEAD_BYTES;
        }
        return message.bytes().length
                + message.type().length()
                + message.signature().length()
                + OVERHEAD_BYTES;
    }

    /** Writes each event as one array. */
    public static void writeAll(List<StoredEvent> events, @Nullable StoredEvent before, Packer out) {
        var previous = before;
        for (var event : events) {
            event.write(previous, out);
            previous = event;
        }
    }

    void write(@Nullable StoredEvent previous, Packer out) {
        if (previous != null && continues(previous)) {
            out.packArrayHeader(SHORT);
            out.packBinary(message.bytes());
        } else {
            out.packArrayHeader(FULL);
            out.packLong(run);
            message.write(out);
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
        } else if (length != SHORT || previous == null || previous.isPlaceholder()) {
            throw new CodecException("expected an event, but found an array of " + length + " values");
        }
        var like = previous.message;
        return new StoredEvent(previous.run, new StoredMessage(like.type(), like.signature(), in.unpackBinary()));
    }
}
