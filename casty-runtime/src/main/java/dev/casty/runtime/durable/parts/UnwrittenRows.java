package dev.casty.runtime.durable.parts;

import dev.casty.runtime.storage.request.RequestRow;
import java.util.ArrayList;
import java.util.List;

/** The rows of answered requests that the actor's next entry commits. Confined to the actor's thread. */
public final class UnwrittenRows {
    private final List<RequestRow> rows = new ArrayList<>(1);

    /** The rows from this index on belong to the running handler. */
    private int accepted;

    UnwrittenRows() {}

    /** Adds a row to the running handler's change, which must also change a part, so that it gets an entry. */
    public void add(RequestRow row) {
        rows.add(row);
    }

    public void erase() {
        rows.replaceAll(RequestRow::erased);
    }

    void accept() {
        accepted = rows.size();
    }

    void rollBack() {
        rows.subList(accepted, rows.size()).clear();
    }

    /** Returns the rows for the entry that is about to be appended. */
    List<RequestRow> take() {
        var done = rows.subList(0, accepted);
        var taken = List.copyOf(done);
        done.clear();
        accepted = 0;
        return taken;
    }
}
