package dev.casty.postgres.database;

import dev.casty.journal.JournalException;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the schema of a journal that has none configured: the first schema of the search path.
 *
 * <p>Tables further down the path may hold this application's data, or belong to another application.
 * To tell the two apart, the first application that opens the tables records its own first schema in them. Tables
 * further down the path are used only if that record is absent or matches.
 */
public final class SearchPath {
    private static final Logger LOG = LoggerFactory.getLogger(SearchPath.class);

    /** The row of the writer table that holds the record. */
    public static final long OWNER_ROW = -2;

    private static final String SCHEMAS = """
        SELECT p.name, EXISTS (
            SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
            WHERE n.nspname = p.name AND c.relname = ?::name)
        FROM unnest(current_schemas(false)) WITH ORDINALITY AS p (name, place) ORDER BY p.place
        """;

    private static final String RECORD_OWNER = """
        INSERT INTO {writer} (id, name) VALUES (%s, coalesce(nullif(?, ''), current_schema()))
        ON CONFLICT DO NOTHING
        """.formatted(OWNER_ROW);

    private record Candidate(String schema, boolean hasTables) {}

    private SearchPath() {}

    /**
     * Returns the table names with a schema.
     *
     * @throws JournalException if the search path is empty or leads to another application's tables
     */
    static Tables resolve(DatabaseConnection connection, Tables configured) throws SQLException {
        if (!configured.schema().isEmpty()) {
            return configured;
        }
        var path = connection.query(
                SCHEMAS, row -> new Candidate(row.getString(1), row.getBoolean(2)), configured.prefix() + "version");
        if (path.isEmpty()) {
            throw new JournalException("the journal " + configured.describe() + " has no schema, because no schema of"
                    + " the search path exists and is accessible. Create one, grant the user USAGE on it, or set"
                    + " schema(...)");
        }
        var first = path.getFirst();
        var found = path.stream().filter(Candidate::hasTables).findFirst().orElse(first);
        var tables = new Tables(found.schema(), configured.prefix());
        if (!found.equals(first)) {
            requireOwn(connection, tables, first.schema());
        }
        return tables;
    }

    private static void requireOwn(DatabaseConnection connection, Tables tables, String first) throws SQLException {
        var owner = connection.queryStrings("SELECT name FROM " + tables.name("writer") + " WHERE id = " + OWNER_ROW);
        if (!owner.isEmpty() && !first.equals(owner.getFirst())) {
            throw new JournalException("the search path begins with the schema " + first + ", but leads to the tables "
                    + tables.describe() + " of an application whose schema is " + owner.getFirst() + ". Set schema(\""
                    + first + "\") to create separate tables, or schema(\"" + tables.schema() + "\") to use these");
        }
        LOG.warn(
                "The journal uses the existing tables {}, although the search path begins with the schema {}. Set"
                        + " schema(\"{}\") to confirm this, or schema(\"{}\") if they belong to another application",
                tables.describe(),
                first,
                tables.schema(),
                first);
    }

    /** Records this application's schema in the tables, unless an application has already done so. */
    public static void recordOwner(DatabaseConnection connection, Tables configured) throws SQLException {
        connection.update(RECORD_OWNER, configured.schema());
    }
}
