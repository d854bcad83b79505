package dev.casty.journal.tool.location;

import dev.casty.journal.Journal;
import dev.casty.journal.tool.console.Progress;
import dev.casty.journal.tool.console.Text;
import dev.casty.postgres.journal.StateTables;
import dev.casty.postgres.journal.TableSnapshot;
import dev.casty.runtime.storage.journal.StateForm;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The location of a journal in PostgreSQL.
 *
 * @param url the URL as it was typed
 * @param forms the formats in which other modules store states
 */
public record DatabaseLocation(String url, StateTables tables, List<StateForm> forms, Progress progress)
        implements JournalLocation {
    @Override
    public DatabaseView inspect() {
        return new DatabaseView(tables.read(), this);
    }

    @Override
    public DatabaseView inspectForWriting() {
        return inspect();
    }

    @Override
    public Journal journal(JournalView view) {
        return tables.journal();
    }

    @Override
    public DatabaseStates states() {
        return new DatabaseStates(tables.read(), tables.toString());
    }

    @Override
    public CopyTarget target() {
        return new DatabaseTarget(tables.fill(), this);
    }

    @Override
    public String firstOccupant() {
        if (!tables.exist()) {
            return "";
        }
        try (var reading = tables.read()) {
            return Objects.requireNonNullElse(occupantOf(reading), "");
        }
    }

    /** Returns an actor that has a state or a request id in the tables, or null. */
    @Nullable
    String occupantOf(TableSnapshot reading) {
        var withState = reading.find(this::isActorKey);
        return withState == null ? reading.findActorWithRequests() : withState;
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
