package program;

import static dev.casty.tests.stored.reader.Check.equal;

import dev.casty.tests.stored.reader.Sql;
import dev.casty.tests.stored.reader.StoredJournal;
import java.sql.SQLException;
import java.util.List;
import shop.World;

/**
 * The rows of {@code @Queryable} actors. A rewritten row must have its old form, so that users' queries keep working.
 */
public final class Rows {
    private static final String ROWS =
            "SELECT concat_ws(' ', key, type, behavior, state - 'touched') FROM casty_state ORDER BY key";

    private Rows() {}

    public static void read(StoredJournal journal) throws SQLException {
        var sql = new Sql(journal.place());
        var then = sql.run(ROWS);
        equal("the rows that were stored", 2, then.size());
        try (var system = journal.process().provide(World.class, new World()).build()) {
            equal(
                    "a state",
                    "3 {tea=2} /unused hidden",
                    system.actor("ledger", LedgerRef.spec()).ask(new Ledger.Touch()));
            system.actor("part", Ledger_PartRef.spec()).ask(new Ledger.Touch());
        }
        equal("the changes", List.of("1", "2"), sql.run("SELECT state->>'touched' FROM casty_state ORDER BY key"));
        equal("the rows that were written again", then, sql.run(ROWS));
        sql.run("DELETE FROM casty_state");
        equal("the number of rows that were missing", 2L, journal.tables().refreshStates());
        equal("the rows that were refreshed", then, sql.run(ROWS));
    }
}
