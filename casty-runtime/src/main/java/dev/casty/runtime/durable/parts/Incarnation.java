package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;

/**
 * Identifies the incarnation to which an actor's events belong.
 *
 * @param id a random number, or 0 until the incarnation emits an event or is deleted
 * @param predecessor the position of the previous incarnation's last event, at which its readers are complete
 * @param isDeleted whether the incarnation has ended, so that no more events follow
 */
public record Incarnation(long id, LogPosition predecessor, boolean isDeleted) {
    /** The id that stands for an unknown predecessor. Real ids are neither this nor 0. */
    private static final long UNKNOWN = 1;

    static final Incarnation FIRST = new Incarnation(0, new LogPosition(UNKNOWN, 0, 0), false);

    /** Returns the position before the first event. */
    public LogPosition start() {
        return new LogPosition(predecessor.incarnation(), 0, 0);
    }

    /** Whether a position is this incarnation's. A deleted predecessor is forgotten when its tombstone expires. */
    public boolean owns(LogPosition position) {
        if (position.number() > 0) {
            return position.incarnation() == id && id != 0;
        }
        return position.equals(LogPosition.START)
                || position.equals(start())
                || (predecessor.incarnation() == UNKNOWN && position.run() == 0 && position.incarnation() != id);
    }

    /** Whether a position is the start of the next incarnation, which has not begun yet. */
    public boolean precedes(LogPosition position) {
        return isDeleted && position.equals(new LogPosition(id, 0, 0));
    }

    Incarnation withId(long random) {
        return id != 0 ? this : new Incarnation(random | 2, predecessor, isDeleted);
    }

    /** Writes five values. */
    public void write(Packer out) {
        out.packLong(id);
        predecessor.write(out);
        out.packBoolean(isDeleted);
    }

    public static Incarnation read(Unpacker in) {
        return new Incarnation(in.unpackLong(), LogPosition.read(in), in.unpackBoolean());
    }
}
