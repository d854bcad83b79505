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

    static final int LATEST = STATES;

    private static final String FOLDER = "db/casty-postgres/";
    private static final List<String> FILES = List.of("V0.1__casty_actors.sql", "V0.2__casty_states.sql");

    /** In its own folder, so that it reaches only the migration histories of applications that use the outbox. */
    static final String OUTBOX = "db/casty-outbox/R__casty_outbox.sql";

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

    /** Returns the statements that migrate tables of the given version to the latest one. */
    public String script(int version) {
        if (version < 0 || version > LATEST) {
            throw new IllegalArgumentException("version must be from 0 to " + LATEST + ", but was " + version);
        }
        return steps(version, LATEST);
    }

    /** Returns the statements that create the outbox table, which is independent of the table version. */
    public String outbox() {
        return read(OUTBOX);
    }

    String steps(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(step -> read(FOLDER + FILES.get(step)))
                .collect(Collectors.joining());
    }

    private String read(String file) {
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
