package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.stream.EventPosition;
import java.util.HexFormat;

/**
 * The parts of an {@link EventPosition}.
 *
 * <p>An incarnation gets its id with its first event, so that asking for a position writes nothing. The position before
 * that event therefore names the previous incarnation instead, and has the number 0.
 *
 * @param incarnation the random id of the incarnation that emitted the event
 * @param run the random id of a series of events. Only one activation adds to a run, so a state that is restored from a
 *     backup can never issue a position twice
 * @param number the event's number within the incarnation, from 1
 */
public record LogPosition(long incarnation, long run, long number) {
    /** Matches the start of any incarnation. */
    public static final LogPosition START = new LogPosition(0, 0, 0);

    private static final HexFormat HEX = HexFormat.of();
    private static final int ID_DIGITS = 16;

    public static LogPosition of(EventPosition position) {
        var text = position.text();
        return position.equals(EventPosition.START)
                ? START
                : new LogPosition(
                        HexFormat.fromHexDigitsToLong(text, 0, ID_DIGITS),
                        HexFormat.fromHexDigitsToLong(text, ID_DIGITS + 1, 2 * ID_DIGITS + 1),
                        position.number());
    }

    public EventPosition toPublic() {
        return new EventPosition(text());
    }

    /** Returns {@link EventPosition#text}, without the cost of validating it. */
    public String text() {
        return equals(START)
                ? EventPosition.START.text()
                : HEX.toHexDigits(incarnation) + "-" + HEX.toHexDigits(run) + "-" + number;
    }

    /** Writes three values. */
    public void write(Packer out) {
        out.packLong(incarnation);
        out.packLong(run);
        out.packLong(number);
    }

    public static LogPosition read(Unpacker in) {
        return new LogPosition(in.unpackLong(), in.unpackLong(), in.unpackLong());
    }
}
