package dev.casty.stream;

import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A point in the events of one actor, from which a reader can resume. It can be part of a message, a reply or a durable
 * state.
 *
 * <p>The position of an event is never given to another event, not even after a backup is restored or a database loses
 * commits. It is therefore also suitable as an idempotency key.
 *
 * @param text the position as at most 52 ASCII letters, digits and hyphens, which need no escaping in a URL or an HTTP
 *     header such as {@code Last-Event-ID}. Treat it as opaque
 * @since 0.1.0
 */
public record EventPosition(String text) {
    private static final Pattern FORM = Pattern.compile("0|[0-9a-f]{16}-[0-9a-f]{16}-(?:0|[1-9][0-9]{0,17})");
    private static final int MAX_QUOTED = 60;

    /** The position before the first event of an actor, whichever incarnation it has. */
    public static final EventPosition START = new EventPosition("0");

    /**
     * Parses the text of a position.
     *
     * @throws IllegalArgumentException if the text is not that of a position
     */
    public EventPosition {
        if (!FORM.matcher(Objects.requireNonNull(text, "text")).matches()) {
            throw new IllegalArgumentException(
                    "an event position must be the text of an earlier position, or 0, but was \"" + quoted(text)
                            + "\"");
        }
    }

    /** The text often comes from an HTTP request, and the message may be logged. */
    private static String quoted(String text) {
        var shown = text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text;
        return shown.replaceAll("[^ -~]", "?");
    }

    /**
     * Returns how many events the actor's incarnation had emitted at this position. The first event has the number 1.
     */
    public long number() {
        return Long.parseLong(text, text.lastIndexOf('-') + 1, text.length(), 10);
    }

    /** Returns the {@link #text}. */
    @Override
    public String toString() {
        return text;
    }
}
