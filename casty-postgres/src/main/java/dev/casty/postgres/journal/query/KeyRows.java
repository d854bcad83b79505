package dev.casty.postgres.journal.query;

import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.postgres.journal.batch.Payloads;
import dev.casty.runtime.durable.inspection.StoredState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one key as a single statement has seen them, and the check that none is missing.
 *
 * <p>The check compares the entries with the sequence numbers. A number without an entry is not yet proof of a loss,
 * because the writer skips one after a batch that was committed although its caller had been given a timeout.
 */
final class KeyRows {
    private final String key;
    private final List<StateRow> rows = new ArrayList<>();

    private long sequence;
    private boolean isLive;
    private boolean hasBrokenTail;

    KeyRows(String key) {
        this.key = key;
    }

    String key() {
        return key;
    }

    /** Sets what the actor's own row says. {@code isLive} is false if there is no such row, or it marks a deletion. */
    void setActor(long lastSequence, boolean isLiveRow, boolean isTailBroken) {
        sequence = lastSequence;
        isLive = isLiveRow;
        hasBrokenTail = isTailBroken;
    }

    /** Returns the modifiable list of rows, in any order. */
    List<StateRow> rows() {
        return rows;
    }

    CheckedState check() {
        rows.sort(Comparator.comparingLong(StateRow::sequence));
        var stored = new Stored(sequence, entries());
        var damage = damage(stored);
        if (damage != null) {
            return CheckedState.damaged(key, stored, damage);
        }
        var state = new CheckedState(key, stored, null, gap());
        // At most one number is skipped after each entry.
        return state.withAtMostSkipped(stored.entries().size());
    }

    private List<Entry> entries() {
        var entries = new ArrayList<Entry>();
        for (var row : rows) {
            var payloads = Payloads.split(key, row.entries(), row.payload());
            for (int i = 0; i < payloads.size(); i++) {
                var kind = i == 0 && row.snapshot() ? Entry.Kind.SNAPSHOT : Entry.Kind.CHANGE;
                entries.add(new Entry(kind, payloads.get(i)));
            }
        }
        return entries;
    }

    private @Nullable String damage(Stored stored) {
        if (hasBrokenTail) {
            return "the tail in its row of the table of actors, which holds its newest entries, is incomplete";
        } else if (!isLive) {
            return rows.isEmpty() ? null : "it has entries, but its row in the table of actors is missing or outdated";
        } else if (rows.isEmpty()) {
            return "it has a row in the table of actors, but no entries";
        } else if (hasSurplusEntries()) {
            return "it has entries that are newer than its row in the table of actors";
        }
        boolean mayLackStart = !rows.getFirst().snapshot() && stored.entries().size() < sequence;
        return mayLackStart && StoredState.lacksFirstEntry(key, stored.entries())
                ? "its first entries are missing, and only later changes remain"
                : null;
    }

    private boolean hasSurplusEntries() {
        long later = 0;
        for (var row : rows.reversed()) {
            if (row.sequence() + later > sequence) {
                return true;
            }
            later += row.entries();
        }
        return false;
    }

    /** Returns how many sequence numbers after the last snapshot certainly have no entry. */
    private long gap() {
        long gap = 0;
        long later = 0;
        for (int i = rows.size() - 1; i >= 0; i--) {
            var row = rows.get(i);
            boolean isFirst = i == 0 || row.snapshot();
            if (!row.mayHaveBeenMerged()) {
                gap = Math.max(gap, sequence - later - row.sequence());
            } else if (!isFirst) { // a merged snapshot leaves the first row with a number of any age
                gap = Math.max(gap, sequence - later - (row.sequence() + row.entries() - 1));
            }
            if (isFirst) {
                break;
            }
            later += row.entries();
        }
        return gap;
    }
}
