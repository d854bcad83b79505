package dev.casty.postgres.database;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of a journal's tables.
 *
 * @param schema the schema, or empty if it has yet to be resolved from the search path
 * @param prefix the beginning of each name
 */
public record Tables(String schema, String prefix) {
    /** PostgreSQL truncates names at 63 bytes, and the longest of ours has 16 after the prefix. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,39}");

    private static final Pattern PLACEHOLDER = Pattern.compile("(INDEX (?:IF NOT EXISTS )?)?\\{(\\w+)}");

    /**
     * Returns the names that a user has configured.
     *
     * @throws IllegalArgumentException if the schema or the prefix is not a plain identifier
     */
    public static Tables configured(String schema, String prefix) {
        requireName("schema", schema);
        requireName("prefix", prefix);
        return new Tables(schema, prefix);
    }

    private static void requireName(String what, String name) {
        Objects.requireNonNull(name, what);
        if (!name.isEmpty() && !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(what + " must have at most 40 letters, digits and underscores, and must"
                    + " not begin with a digit, but was \"" + name + "\"");
        }
    }

    /** Replaces placeholders such as {@code {actor}} by table names. The name of a new index must have no schema. */
    public String expand(String sql) {
        return PLACEHOLDER
                .matcher(sql)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null
                                ? name(found.group(2))
                                : found.group(1) + quote(prefix + found.group(2))));
    }

    /** Returns a pattern such as {@code public.casty_*}, for messages. */
    public String describe() {
        return (schema.isEmpty() ? "" : schema + ".") + prefix + "*";
    }

    /** Returns the quoted name of a table. */
    public String name(String table) {
        return (schema.isEmpty() ? "" : quote(schema) + ".") + quote(prefix + table);
    }

    public static String quote(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }
}
