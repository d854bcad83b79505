package dev.casty.runtime.actor.origin;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Marks a message that stems from a {@link RepeatableTurn} which was not committed yet. Without an id, the message may only read.
 * With one, its receiver stores whether it has changed anything. A marked call or delivery undoes work that may not have
 * happened, so any change to a durable actor is reported.
 *
 * @param isStrict whether a change is rejected, rather than only reported
 * @param hops the number of handlers that have passed the mark on
 */
public record OriginMark(RepeatableTurn turn, boolean isStrict, int hops) {
    private static final String HEADER = "casty.origin";

    private static final Pattern VALUE =
            Pattern.compile("(true|false) ([0-9]{1,2}) (\\S+) (\\S*) (.*)", Pattern.DOTALL);

    /** An actor that keeps sending messages to itself must not carry a mark forever. */
    private static final int MAX_HOPS = 16;

    private static final ScopedValue<@Nullable OriginMark> OF_CALLBACK = ScopedValue.newInstance();

    /** Saves other programs a lookup for each send. A thread that has a mark has also seen this write. */
    private static final class InUse {
        static boolean value;
    }

    public OriginMark {
        enable();
    }

    public static void enable() {
        InUse.value = true;
    }

    public static boolean isInUse() {
        return InUse.value;
    }

    /** Runs the callbacks of an ask's future, whose messages get the mark of that ask. */
    public static void runCallbacks(@Nullable OriginMark mark, Runnable callbacks) {
        if (mark == ofCallback()) {
            callbacks.run(); // most asks have no mark, and a binding allocates
        } else {
            ScopedValue.where(OF_CALLBACK, mark).run(callbacks);
        }
    }

    public static @Nullable OriginMark ofCallback() {
        return isInUse() && OF_CALLBACK.isBound() ? OF_CALLBACK.get() : null;
    }

    public boolean isEnforced() {
        return isStrict && !turn.hasSucceeded();
    }

    /** Returns the mark for a message from this one's handler, or null. */
    public @Nullable OriginMark passedOn() {
        return hops >= MAX_HOPS ? null : new OriginMark(turn, isStrict, hops + 1);
    }

    /** Whether an actor is the turn's own, which handles a message only when the turn has ended. */
    public boolean isFrom(String path) {
        return path.equals(turn.path);
    }

    /** Returns the headers of a message to another node, with this mark. */
    public Map<String, String> addedTo(Map<String, String> headers) {
        var all = new LinkedHashMap<>(headers);
        all.put(HEADER, isEnforced() + " " + hops + " " + turn.actorClass + " " + turn.message + " " + turn.path);
        return all;
    }

    /** Returns the mark in a message's headers, or null. Only the answer to an ask can take a violation back to its turn. */
    public static @Nullable OriginMark in(Map<String, String> headers, boolean isAsk) {
        var text = headers.get(HEADER);
        var parts = text == null ? null : VALUE.matcher(text);
        if (parts == null || !parts.matches()) {
            return null;
        }
        var turn = new RepeatableTurn(parts.group(3), parts.group(4), parts.group(5));
        return new OriginMark(turn, isAsk && Boolean.parseBoolean(parts.group(1)), Integer.parseInt(parts.group(2)));
    }
}
