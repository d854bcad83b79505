package dev.casty.journal.tool;

import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import java.util.List;
import java.util.function.Supplier;

/** Counts the actors, entries, bytes, reminders and deliveries that {@code copy} has processed. */
final class CopyTally {
    private long actors;
    private long entries;
    private long bytes;
    private long reminders;
    private long deliveries;

    /**
     * Counts an actor.
     *
     * @param state its entries in the journal's format
     * @param own supplies its entries as the actor wrote them; called only if the actor has pending work
     */
    void add(List<Entry> state, Supplier<List<Entry>> own) {
        actors++;
        entries += state.size();
        bytes += state.stream().mapToLong(each -> each.payload().length).sum();
        if (WakeTime.isIn(state.getLast().payload())) {
            var read = new ActorState();
            own.get().forEach(each -> read.add(each.payload()));
            reminders += read.reminders();
            deliveries += read.deliveries().waiting().size();
        }
    }

    long actors() {
        return actors;
    }

    /** Returns the totals, to be printed after "copied" or "would copy". */
    @Override
    public String toString() {
        return Text.count(actors, "actor", "actors") + " with " + Text.count(reminders, "reminder", "reminders")
                + " and " + Text.count(deliveries, "delivery", "deliveries") + " to come, "
                + Text.count(entries, "entry", "entries") + ", " + Text.bytes(bytes);
    }
}
