package dev.casty.journal.tool.state;

import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.location.JournalView;
import java.io.IOException;
import java.util.List;

/**
 * The outcome of replaying an actor's journal entries to reconstruct its state.
 *
 * @param state the state before the first unreadable entry
 * @param entries the number of entries
 * @param failedSequence the sequence number of the first unreadable entry, or 0 if all are readable
 * @param reason why that entry is unreadable, or an empty string
 */
public record ReplayResult(ActorState state, int entries, long failedSequence, String reason) {
    /** Applies an actor's entries to an empty state, stopping at the first unreadable one. */
    public static ReplayResult replay(JournalView view, StoredActor actor) throws IOException {
        var state = new ActorState();
        List<Entry> entries;
        try {
            entries = actor.entries(view);
        } catch (CodecException e) {
            return new ReplayResult(
                    state, actor.key().state().size(), firstUnreadable(view, actor), Text.printable(e.getMessage()));
        }
        for (int at = 0; at < entries.size(); at++) {
            try {
                state.add(entries.get(at).payload());
            } catch (CodecException e) {
                return new ReplayResult(
                        state, entries.size(), actor.sequence(at, entries.size()), Text.printable(e.getMessage()));
            }
        }
        return new ReplayResult(state, entries.size(), 0, "");
    }

    private static long firstUnreadable(JournalView view, StoredActor actor) throws IOException {
        for (var each : actor.key().state()) {
            try {
                actor.entries(view, each);
            } catch (CodecException _) {
                return each.sequence();
            }
        }
        return actor.key().sequence(); // each entry is readable alone, but not together
    }

    /** Returns whether the actor has no state. */
    public boolean isDeleted() {
        return entries == 0;
    }

    /** Returns whether every entry was readable. */
    public boolean isComplete() {
        return reason.isEmpty();
    }
}
