package dev.casty.postgres.database;

import dev.casty.journal.JournalException;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tables that a program needs for its views and its event log. Immutable. */
public final class ReadModelTables {
    private static final Logger LOG = LoggerFactory.getLogger(ReadModelTables.class);
    private static final String EVENTS = "db/casty-events/R__casty_events.sql";
    private static final String VIEWS = "db/casty-views/R__casty_views.sql";
    private static final List<String> LOG_TABLES = List.of("event", "retention", "projection");
    private static final String COUNT_COLUMNS =
            "SELECT count(*) FROM pg_attribute WHERE attrelid = to_regclass(?) AND attname = ANY (?::name[])";

    private final Map<KeyType<?>, ViewTable> views = new LinkedHashMap<>();
    private final List<ActorType<?, ?>> emitters = new ArrayList<>();

    /** Finds the views and the logging classes among a program's actors. */
    public ReadModelTables(Collection<ActorType<?, ?>> types, Tables tables) {
        for (var type : types.stream()
                .sorted(Comparator.comparing(ActorType::stableName))
                .toList()) {
            var view = type.state() == null ? null : type.state().view();
            if (view != null) {
                int version = Objects.requireNonNull(type.state(), "state").version();
                add(Objects.requireNonNull(type.key(), "key"), new ViewTable(view, version, tables));
            }
            if (type.events() != null && type.events().logRetention() != null) {
                emitters.add(type);
            }
        }
    }

    private void add(KeyType<?> key, ViewTable table) {
        views.forEach((other, known) -> {
            if (known.table().equals(table.table())) {
                throw new JournalException("the views of " + other.type().name() + " and "
                        + key.type().name() + " would share the table " + table.table()
                        + ". Give their @Keyed annotations prefixes that differ in more than case and punctuation");
            }
        });
        views.put(key, table);
    }

    public Map<KeyType<?>, ViewTable> views() {
        return Collections.unmodifiableMap(views);
    }

    public List<ActorType<?, ?>> emitters() {
        return Collections.unmodifiableList(emitters);
    }

    /** Adds the privileges on these tables to a purpose. */
    public Purpose addTo(Purpose purpose) {
        var names = new ArrayList<>(emitters.isEmpty() ? List.of() : LOG_TABLES);
        names.addAll(views.isEmpty() ? List.of() : List.of("view"));
        views.values().forEach(each -> names.add(each.table()));
        var result = purpose;
        for (var each : names) {
            result = result.requiring(each, Purpose.Privilege.values());
        }
        return result;
    }

    /** Returns the idempotent DDL of these tables. */
    public String script(Tables tables) {
        var schema = new Schema(tables);
        var script = new StringBuilder(emitters.isEmpty() ? "" : schema.read(EVENTS))
                .append(views.isEmpty() ? "" : schema.read(VIEWS));
        views.values()
                .forEach(each -> script.append(tables.expand(
                        each.create() + each.createIndexes(tables) + each.dropSqlView() + each.replaceSqlView())));
        return script.toString();
    }

    /**
     * Creates the missing tables and columns. Several processes may call this concurrently.
     *
     * @throws JournalException if something is missing and can't be created
     */
    public void require(DatabaseConnection connection, boolean migrates) throws SQLException {
        var migrator = new Migrator(connection);
        var schema = new Schema(connection.tables());
        if (!emitters.isEmpty() && !migrator.exists("projection")) {
            change(
                    connection,
                    migrates,
                    "the event log of " + emitters.getFirst().name(),
                    () -> schema.read(EVENTS));
        }
        if (!views.isEmpty() && !migrator.exists("view")) {
            change(connection, migrates, "views", () -> schema.read(VIEWS));
        }
        for (var each : views.values()) {
            require(each, connection, migrates);
        }
    }

    /** The indexes of an existing table are left to the backfill, which builds them without blocking writers. */
    private static void require(ViewTable view, DatabaseConnection connection, boolean migrates) throws SQLException {
        var tables = connection.tables();
        var names = Stream.concat(Stream.of("key"), view.columns().stream().map(ViewTable.Column::name))
                .toArray(String[]::new);
        if (connection.queryLong(COUNT_COLUMNS, tables.name(view.table()), names) < names.length) {
            change(connection, migrates, "the view " + view.view().name(), () -> {
                boolean exists = new Migrator(connection).exists(view.table());
                // Waiting for this lock blocks no writer, and cancels an autovacuum. The stronger ones must give up
                // quickly.
                return tables.expand("LOCK TABLE " + (exists ? view.placeholder() : "{actor}")
                        + " IN SHARE UPDATE EXCLUSIVE MODE; SET LOCAL lock_timeout = '250ms';" + view.create()
                        + (exists ? "" : view.createIndexes(tables)));
            });
            defineSqlView(view, connection);
        }
    }

    private static void change(
            DatabaseConnection connection, boolean migrates, String what, DatabaseConnection.Work<String> script)
            throws SQLException {
        var advice = "the tables " + connection.tables().describe() + " lack a table or column for " + what
                + ". %s: run the statements of PostgresJournal.readModelScript(), and grant the journal's user all"
                + " privileges on the new tables";
        if (!migrates) {
            throw new JournalException(advice.formatted("Automatic migration is turned off"));
        }
        try {
            run(connection, script);
            LOG.info("The tables {} were extended for {}", connection.tables().describe(), what);
        } catch (SQLException e) {
            if (SqlErrorKind.isPermissionDenied(e)) {
                throw new JournalException(advice.formatted("The journal's user may not change them"), e);
            }
            throw e;
        }
    }

    private static void run(DatabaseConnection connection, DatabaseConnection.Work<String> script) throws SQLException {
        new Migrator(connection).withRetries(() -> {
            connection.execute(script.run());
            return true;
        });
    }

    /** Replacing the SQL view keeps its grants, and dropping it doesn't. Casty itself never reads it. */
    private static void defineSqlView(ViewTable view, DatabaseConnection connection) {
        for (var drop : List.of("", view.dropSqlView())) {
            try {
                run(connection, () -> connection.tables().expand(drop + view.replaceSqlView()));
                if (!drop.isEmpty()) {
                    LOG.warn(
                            "The SQL view of {} was recreated with other columns, so any grants on it must be repeated",
                            view.view().name());
                }
                return;
            } catch (SQLException e) {
                if (!drop.isEmpty()) {
                    LOG.warn(
                            "The SQL view of {} keeps its earlier columns: {}. Run its statements from"
                                    + " PostgresJournal.readModelScript()",
                            view.view().name(),
                            SqlErrorKind.describe(e));
                }
            }
        }
    }
}
