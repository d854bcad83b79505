package dev.casty.postgres.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Reads the DDL files in the jar. They are plain SQL with the default names, so that migration tools can use them too,
 * and this class substitutes the configured names.
 */
public final class SqlFiles {
    /** Matches a {@link #block} at the end of a file. Its comments must not contain apostrophes. */
    private static final Pattern BLOCK = Pattern.compile("(?sm)^DO '\\n(.*)^';\\n\\z");

    private final Tables tables;

    public SqlFiles(Tables tables) {
        this.tables = tables;
    }

    /** Returns a statement that runs PL/pgSQL. Spring and Liquibase would split a dollar-quoted body at its semicolons. */
    public static String block(String body) {
        return "DO " + literal("\n" + body) + ";\n";
    }

    /** Returns an SQL string literal. */
    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** Returns a file from the jar, with the configured names. */
    public String read(String file) {
        try (var script = SqlFiles.class.getResourceAsStream("/" + file)) {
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
