package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A message that a durable actor has scheduled for itself. Compared by identity.
 *
 * @param name unique among the actor's reminders
 * @param dueMillis the scheduled time, in milliseconds since 1970
 * @param intervalMillis the time between two ticks; 0 if the reminder fires once
 * @param isTicking whether it repeats and is never due more than one interval ahead, unless the clock was set back
 * @param number orders reminders that are due at the same time
 */
public record Reminder(
        String name, long dueMillis, long intervalMillis, boolean isTicking, StoredMessage message, long number) {
    static final Comparator<Reminder> ORDER =
            Comparator.comparingLong(Reminder::dueMillis).thenComparingLong(Reminder::number);

    private static final int CANCELED_PARTS = 1;
    private static final int PARTS = 6;
    /** Follows the message of a ticking reminder. */
    private static final byte TICKING = (byte) 0xc3;

    /** Returns this repeating reminder, due at another tick. */
    Reminder at(long tickMillis, long newNumber) {
        return new Reminder(name, tickMillis, intervalMillis, true, message, newNumber);
    }

    Reminder numbered(long newNumber) {
        return new Reminder(name, dueMillis, intervalMillis, isTicking, message, newNumber);
    }

    /**
     * Merges two versions of a reminder. The version that has changed since {@code base} wins. If both have, firing
     * once too often is preferred to never firing: a reminder beats none, and an earlier one beats a later one. Of two
     * ticks of the same series, the later one wins, because it has seen more. The result is symmetric.
     */
    static @Nullable Reminder merge(@Nullable Reminder base, @Nullable Reminder ours, @Nullable Reminder theirs) {
        if (isSame(ours, theirs) || isSame(theirs, base)) {
            return ours;
        } else if (isSame(ours, base) || ours == null) {
            return theirs;
        } else if (theirs == null) {
            return ours;
        }
        boolean isEarlier = ours.dueMillis < theirs.dueMillis
                || (ours.dueMillis == theirs.dueMillis
                        && Arrays.compare(ours.message.bytes(), theirs.message.bytes()) <= 0);
        boolean isSeries =
                ours.intervalMillis > 0 && ours.intervalMillis == theirs.intervalMillis && ours.carries(theirs.message);
        return isEarlier == isSeries ? theirs : ours;
    }

    private static boolean isSame(@Nullable Reminder one, @Nullable Reminder other) {
        return (one == null || other == null)
                ? one == other
                : one.matches(other.dueMillis, other.intervalMillis, other.message);
    }

    /** Whether setting the reminder to these values would change nothing. */
    public boolean matches(long otherDueMillis, long otherIntervalMillis, StoredMessage otherMessage) {
        return dueMillis == otherDueMillis && intervalMillis == otherIntervalMillis && carries(otherMessage);
    }

    private boolean carries(StoredMessage other) {
        return message.type().equals(other.type()) && Arrays.equals(message.bytes(), other.bytes());
    }

    void write(Packer out) {
        var bytes = message.bytesWithTerms();
        if (isTicking) {
            bytes = Arrays.copyOf(bytes, bytes.length + 1);
            bytes[bytes.length - 1] = TICKING;
        }
        out.packArrayHeader(PARTS);
        out.packString(name);
        out.packLong(dueMillis);
        out.packLong(intervalMillis);
        out.packString(message.type());
        out.packString(message.signature());
        out.packBinary(bytes);
    }

    static void writeCanceled(String name, Packer out) {
        out.packArrayHeader(CANCELED_PARTS);
        out.packString(name);
    }

    static boolean isCanceled(int parts) {
        return parts == CANCELED_PARTS;
    }

    /** Reads the parts that follow the name. */
    static Reminder read(String name, Unpacker in, long number) {
        long dueMillis = in.unpackLong();
        long intervalMillis = in.unpackLong();
        var stored = StoredMessage.readWithTerms(in);
        var bytes = stored.bytes();
        boolean isTicking = intervalMillis > 0 && endsWithMarker(bytes);
        var message = isTicking
                ? new StoredMessage(stored.type(), stored.signature(), Arrays.copyOf(bytes, bytes.length - 1))
                : stored;
        return new Reminder(name, dueMillis, intervalMillis, isTicking, message, number);
    }

    private static boolean endsWithMarker(byte[] bytes) {
        if (bytes.length < 2 || bytes[bytes.length - 1] != TICKING) {
            return false;
        }
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        in.skip();
        return in.offset() == bytes.length - 1;
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(number);
    }

    @Override
    public String toString() {
        return name;
    }
}
