package dev.casty.runtime.durable.inspection;

import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.parts.LoggedEvents;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.storage.readmodel.LogRecord;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Moves the events that an actor keeps for readers from the event log into its state, for a copy without that log. */
public final class OfflineEvents {
    private OfflineEvents() {}

    /**
     * Returns a change that stores the events of which a state has only the positions. Returns null if there are none,
     * or if the state can't be read, in which case a tool passes it on as it is.
     *
     * @param log see {@link LoggedEvents.Source#before}
     * @param wakeMillis the wake time in the state's last entry, which every entry must repeat
     */
    public static @Nullable Entry change(
            Supplier<StoredState> state, BiFunction<Long, Integer, List<LogRecord>> log, long wakeMillis) {
        try {
            var events = state.get().parts().decode(EntryWriter.EVENTS).events();
            if (!events.window().hasPlaceholdersFrom(0)) {
                return null;
            }
            var parts = new StateParts();
            parts.events().restoreFrom(events, log::apply);
            return new Entry(Entry.Kind.CHANGE, OfflineRequests.encode(parts::snapshot, wakeMillis));
        } catch (CodecException _) {
            return null;
        }
    }
}
