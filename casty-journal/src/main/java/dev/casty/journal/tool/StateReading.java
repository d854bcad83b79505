package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import java.io.IOException;
import java.util.List;

/**
 * The outcome of replaying an actor's journal entries to reconstruct its state.
 *
 * @param entries the number of entries
 * @param broken the sequence number of the first unreadable entry, or 0 if all are readable
 * @param reason why that entry is unreadable, or an empty string
 */
record StateReading(int entries, long broken, String reason) {
    /** Applies an actor's entries to {@code state}, stopping at the first unreadable one. */
    static StateReading of(Contents contents, StoredActor actor, ActorState state) throws IOException {
        List<Entry> entries;
        try {
            entries = actor.entries(contents);
        } catch (CodecException e) {
            return new StateReading(
                    actor.key().state().size(), firstBroken(contents, actor), Text.printable(e.getMessage()));
        }
        for (int at = 0; at < entries.size(); at++) {
            try {
                state.add(entries.get(at).payload());
            } catch (CodecException e) {
                return new StateReading(
                        entries.size(), actor.number(at, entries.size()), Text.printable(e.getMessage()));
            }
        }
        return new StateReading(entries.size(), 0, "");
    }

    private static long firstBroken(Contents contents, StoredActor actor) throws IOException {
        for (var each : actor.key().state()) {
            try {
                actor.entries(contents, each);
            } catch (CodecException e) {
                return each.sequence();
            }
        }
        return actor.key().sequence(); // each entry is readable alone, but not together
    }

    /** Returns whether the actor has no state. */
    boolean isDeleted() {
        return entries == 0;
    }

    /** Returns whether every entry was readable. */
    boolean isWhole() {
        return reason.isEmpty();
    }
}
