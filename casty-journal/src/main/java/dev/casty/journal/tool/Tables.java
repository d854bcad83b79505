package dev.casty.journal.tool;

import dev.casty.journal.Journal;
import dev.casty.postgres.journal.StateTables;
import dev.casty.runtime.journal.StateForm;
import dev.casty.runtime.journal.StoredStates;
import java.util.List;
import java.util.Objects;

/**
 * The location of a journal in PostgreSQL.
 *
 * @param url the URL as it was typed
 * @param forms the formats in which other modules store states
 */
record Tables(String url, StateTables tables, List<StateForm> forms) implements Place {
    @Override
    public TableContents inspect() {
        return new TableContents(tables.read(), this);
    }

    @Override
    public TableContents inspectForWriting() {
        return inspect();
    }

    @Override
    public Journal journal(Contents contents) {
        return tables.journal();
    }

    @Override
    public StoredStates states() {
        return new TableStates(tables.read(), tables.toString());
    }

    @Override
    public CopyTarget target() {
        return new TableTarget(tables.fill(), this);
    }

    @Override
    public String obstacle() {
        if (!tables.exist()) {
            return "";
        }
        try (var reading = tables.read()) {
            return Objects.requireNonNullElse(reading.find(this::isActorKey), "");
        }
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public String toString() {
        return Text.printable(url);
    }
}
