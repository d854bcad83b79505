package dev.casty.runtime.durable.parts;

import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why and when a delivery was dead-lettered. It is stored as one string.
 *
 * @param time null if the stored note has only a cause
 */
public record DeadLetterNote(
        String cause, int attempts, @Nullable Instant time) {
    private static final String ERASED = "erased";
    private static final String START = " [attempts: ";
    private static final Pattern DETAILS = Pattern.compile("(\\d{1,9}), time: (-?\\d{1,18})]");

    public static DeadLetterNote parse(String text) {
        int at = text.lastIndexOf(START);
        var details = DETAILS.matcher(at < 0 ? "" : text.substring(at + START.length()));
        return details.matches()
                ? new DeadLetterNote(
                        text.substring(0, at),
                        Integer.parseInt(details.group(1)),
                        Instant.ofEpochMilli(Long.parseLong(details.group(2))))
                : new DeadLetterNote(text, 0, null);
    }

    /** Returns the note without its cause, which may quote the message. */
    public DeadLetterNote erased() {
        return new DeadLetterNote(ERASED, attempts, time);
    }

    boolean isErased() {
        return cause.equals(ERASED);
    }

    public String text() {
        return time == null ? cause : cause + START + attempts + ", time: " + time.toEpochMilli() + "]";
    }
}
