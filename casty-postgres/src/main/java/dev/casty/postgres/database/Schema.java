package dev.casty.postgres.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The DDL scripts, one per table version. They are plain SQL files with the default names, so that migration tools can
 * use them too, and this class substitutes the configured names.
 */
public final class Schema {
    /** The version that durable actors need. */
    public static final int ACTORS = 1;

    /** The version that {@code @Queryable} actors need. */
    public static final int STATES = 2;

    /**
     * The version with {@link TableFormat#TAILS}. New tables get it at once, and existing ones only on request, because
     * it shuts out earlier releases. It doesn't imply {@link #STATES}, whose table would need further privileges.
     */
    public static final int TAILS = 3;

    static final int LATEST = TAILS;

    private static final String FOLDER = "db/casty-postgres/";
    private static final List<String> FILES = List.of("V0.1__casty_actors.sql", "V0.2__casty_states.sql");

    /** In its own folder, so that it reaches only the migration histories of applications that use the outbox. */
    static final String OUTBOX = "db/casty-outbox/R__casty_outbox.sql";

    /** In its own folder, because a migration tool must not apply it just because a new release is deployed. */
    static final String UPGRADE = "db/casty-upgrade/casty_version_3.sql";

    private final Tables tables;

    public Schema(Tables tables) {
        this.tables = tables;
    }

    /** Returns the statements that create the schema and all tables. */
    public String script() {
        return (tables.schema().isEmpty() ? "" : createSchema()) + script(0);
    }

    String createSchema() {
        return "CREATE SCHEMA IF NOT EXISTS " + Tables.quote(tables.schema()) + ";\n";
    }

    /** Returns the statements that create the tables, or that add what any program may need to existing ones. */
    public String script(int version) {
        if (version < 0 || version > LATEST) {
            throw new IllegalArgumentException("version must be from 0 to " + LATEST + ", but was " + version);
        }
        return steps(version, STATES);
    }

    /** Returns the statements that apply {@link #TAILS} to existing tables. */
    public String upgrade() {
        return read(UPGRADE);
    }

    /** Returns the statements that create the outbox table, which is independent of the table version. */
    public String outbox() {
        return read(OUTBOX);
    }

    String steps(int from, int to) {
        var steps = IntStream.range(from, to)
                .mapToObj(step -> read(FOLDER + FILES.get(step)))
                .collect(Collectors.joining());
        return from == 0 ? steps + upgrade() : steps;
    }

    String read(String file) {
        try (var script = Schema.class.getResourceAsStream("/" + file)) {
            if (script == null) {
                throw new IllegalStateException("the jar of casty-postgres lacks " + file);
            }
            var sql = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            return tables.expand(sql.replaceAll("\\bcasty_(\\w+)", "{$1}"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
