package dev.casty.postgres.catalog;

import static dev.casty.postgres.database.SqlFiles.literal;

import java.util.List;

/**
 * One database object that a program needs. All names are quoted and qualified.
 *
 * @param name the subject of messages, such as "the table x"
 * @param relation the table or SQL view that is created or changed
 * @param isPresent an SQL condition that locks none of the journal's tables
 * @param ddl PL/pgSQL statements that make the condition true
 * @param locks the tables on which the statements take a lock that blocks writers
 */
record CatalogItem(
        Kind kind, Need need, String name, String relation, String isPresent, String ddl, List<String> locks) {
    enum Kind {
        TABLE,
        /** Columns or a constraint, which need an exclusive lock and therefore can't be added during a backup. */
        ALTERATION,
        INDEX,
        SQL_VIEW
    }

    enum Need {
        /** The journal doesn't open unless the item exists or is only waiting for a lock. */
        REQUIRED,
        /** Its absence is a health warning. */
        WANTED,
        /** Existing tables may lack it. The code that uses it reports its absence. */
        OPTIONAL
    }

    static CatalogItem table(Need need, String table, String ddl, List<String> locks) {
        return new CatalogItem(Kind.TABLE, need, "the table " + table, table, exists(table), ddl, locks);
    }

    static CatalogItem columns(Need need, String name, String table, List<String> columns, String ddl) {
        var isPresent = columnsOf(table) + " @> " + array(columns);
        return new CatalogItem(Kind.ALTERATION, need, name, table, isPresent, ddl, List.of(table));
    }

    /** A concurrent build that was interrupted leaves an invalid index, which counts as missing. */
    static CatalogItem index(Need need, String index, String table, String ddl) {
        var isPresent = "(EXISTS (SELECT FROM pg_index WHERE indexrelid = " + oid(index) + " AND indisvalid) OR NOT "
                + exists(table) + ")";
        return new CatalogItem(Kind.INDEX, need, index, table, isPresent, ddl, List.of(table));
    }

    /** Returns the statements that build an index without blocking writers. Each needs a transaction of its own. */
    List<String> concurrentBuild() {
        return List.of(
                "DROP INDEX CONCURRENTLY IF EXISTS " + name + ";",
                ddl.replaceFirst("INDEX", "INDEX CONCURRENTLY").strip());
    }

    /** Returns the subject of a message. */
    String describe() {
        return kind == Kind.INDEX ? "the index " + name + " on " + relation : name;
    }

    /** Reading {@code pg_class} refreshes the session's cache, so this sees a table created during a lock wait. */
    static String exists(String relation) {
        return "EXISTS (SELECT FROM pg_class WHERE oid = " + oid(relation) + ")";
    }

    static String isBeingIndexed(String table) {
        return "EXISTS (" + locksOfBuilds(table) + ")";
    }

    static String isBeingIndexedConcurrently(String table) {
        return "EXISTS (" + locksOfBuilds(table) + " AND l.mode = 'ShareUpdateExclusiveLock')";
    }

    /** The table is found through the build's locks, because the progress view hides it from other users. */
    private static String locksOfBuilds(String table) {
        return "SELECT FROM pg_stat_progress_create_index p JOIN pg_locks l USING (pid)"
                + " WHERE p.datname = current_database() AND l.relation = " + oid(table);
    }

    static String oid(String relation) {
        return "to_regclass(" + literal(relation) + ")";
    }

    static String columnsOf(String table) {
        return "ARRAY (SELECT attname::text FROM pg_attribute WHERE attrelid = " + oid(table) + ")";
    }

    static String array(List<String> texts) {
        return "ARRAY ["
                + String.join(", ", texts.stream().map(each -> literal(each)).toList()) + "]::text[]";
    }
}
