package dev.casty.postgres.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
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

    /** The version with {@link TableFormat#REQUESTS}. It needs {@link #TAILS}, and is applied under the same rules. */
    public static final int REQUESTS = 4;

    static final int LATEST = REQUESTS;

    private static final String FOLDER = "db/casty-postgres/";
    private static final List<String> FILES = List.of("V0.1__casty_actors.sql", "V0.2__casty_states.sql");

    /**
     * Creates all tables in the newest format. It is not in {@link #FOLDER}, because applications with that location have
     * added {@link #TO_TAILS} to their own migrations, and it would fail on a new database.
     *
     * <p>It is a Flyway callback, because a version or a baseline would compete with the application's own, and a
     * repeatable migration would run after those that refer to the tables. It has no checksum, so releases may change it.
     */
    static final String NEW_TABLES = "db/casty-tables/beforeMigrate__casty_tables.sql";

    /** In its own folder, so that it reaches only the migration histories of applications that use the outbox. */
    public static final String OUTBOX = "db/casty-outbox/R__casty_outbox.sql";

    /** In its own folder, because a migration tool must not apply it just because a new release is deployed. */
    private static final String TO_TAILS = "db/casty-upgrade/casty_version_3.sql";

    /** In yet another folder, because applications may apply all files in that of {@link #TO_TAILS}. */
    private static final String TO_REQUESTS = "db/casty-version-4/casty_version_4.sql";

    /** Matches a {@link #block} at the end of a file. Its comments must not contain apostrophes. */
    private static final Pattern BLOCK = Pattern.compile("(?sm)^DO '\\n(.*)^';\\n\\z");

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

    /** Returns repeatable statements that create the tables, or that add what any program may need to existing ones. */
    public String script(int version) {
        if (version < 0 || version > LATEST) {
            throw new IllegalArgumentException("version must be from 0 to " + LATEST + ", but was " + version);
        }
        return (version == 0 ? read(NEW_TABLES) : "")
                + (version < STATES ? unlessApplied(STATES, steps(ACTORS, STATES)) : "");
    }

    /** Returns a repeatable statement that switches existing tables to a format, unless they have it or a later one. */
    public String upgrade(TableFormat format) {
        var toTails = unlessApplied(TAILS, read(TO_TAILS));
        return format.hasRequests() ? block("BEGIN\n" + toTails + read(TO_REQUESTS) + "END\n") : toTails;
    }

    /** Returns the name of the file that leads to a format from the previous one. */
    static String upgradeFile(TableFormat format) {
        return format.hasRequests() ? TO_REQUESTS : TO_TAILS;
    }

    /** The files themselves can't be made repeatable, because migration tools have stored their checksums. */
    private String unlessApplied(int version, String statements) {
        return block("BEGIN\nIF NOT EXISTS (SELECT FROM " + tables.name("version") + " WHERE version = " + version
                + ") THEN\n" + statements.indent(4) + "END IF;\nEND\n");
    }

    /** Returns a statement that runs PL/pgSQL. Spring and Liquibase would split a dollar-quoted body at its semicolons. */
    public static String block(String body) {
        return "DO " + literal("\n" + body) + ";\n";
    }

    /** Returns an SQL string literal. */
    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** Returns the statements that lead from one version to a later one. New tables also get the newest format. */
    public String steps(int from, int to) {
        var steps = IntStream.range(from, to)
                .mapToObj(step -> read(FOLDER + FILES.get(step)))
                .collect(Collectors.joining());
        return from == 0 ? steps + read(TO_TAILS) + read(TO_REQUESTS) : steps;
    }

    /** Returns a file from the jar, with the configured names. */
    public String read(String file) {
        try (var script = Schema.class.getResourceAsStream("/" + file)) {
            if (script == null) {
                throw new IllegalStateException("the jar of casty-postgres lacks " + file);
            }
            var sql = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            var block = BLOCK.matcher(sql);
            return block.find()
                    ? withNames(sql.substring(0, block.start()))
                            + block(withNamesInCode(block.group(1).replace("''", "'")))
                    : withNames(sql);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String withNames(String sql) {
        return tables.expand(sql.replaceAll("\\bcasty_(\\w+)", "{$1}"));
    }

    /** A schema from the search path may contain an apostrophe, which must not end a string literal. */
    private String withNamesInCode(String code) {
        var parts = code.split("'", -1);
        for (int at = 0; at < parts.length; at++) {
            parts[at] =
                    at % 2 == 0 ? withNames(parts[at]) : withNames(parts[at]).replace("'", "''");
        }
        return String.join("'", parts);
    }
}
