package dev.casty.runtime.durable.inspection;

import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.runtime.durable.layout.EntryConverter;
import dev.casty.runtime.durable.layout.Layout;
import java.util.List;

/**
 * Detects that an actor's entries lack their beginning. Sequence numbers can't show that, because they continue after a
 * deletion. However, the first entry with fields always names the actor's class, and later changes don't.
 */
public final class FirstEntryCheck {
    private FirstEntryCheck() {}

    /** Returns whether the entries change fields before they name a class. Returns false if they aren't an actor's. */
    public static boolean isMissing(String key, List<Entry> entries) {
        boolean isStandalone = key.startsWith("/");
        if (!isStandalone && !key.startsWith("shared:/")) {
            return false;
        }
        var state = new StoredState();
        try {
            for (var each : entries) {
                var entry = isStandalone ? each : EntryConverter.convert(each, Layout.STANDALONE);
                if (!state.add(entry.payload()).fields().isEmpty()) {
                    return state.type().isEmpty();
                }
            }
            return false;
        } catch (CodecException | IndexOutOfBoundsException unreadable) {
            return false; // the actor's activation reports it
        }
    }
}
