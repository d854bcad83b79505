package dev.casty.postgres.database;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import dev.casty.postgres.database.Purpose.Need;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the privileges of a connection's user with those of a {@link Purpose}. Thread-safe. */
final class PrivilegeCheck {
    private static final Logger LOG = LoggerFactory.getLogger(PrivilegeCheck.class);

    /** Skips tables that don't exist, which the migration reports. A grant on single columns counts. */
    private static final String MISSING = """
        SELECT g.place, quote_ident(current_user)
        FROM unnest(?::text[], ?::text[]) WITH ORDINALITY AS g (name, privilege, place)
        JOIN pg_class c ON c.relname = g.name::name
        JOIN pg_namespace n ON n.oid = c.relnamespace AND n.nspname = ?::name
        WHERE NOT CASE g.privilege WHEN 'DELETE' THEN has_table_privilege(c.oid, g.privilege)
            ELSE has_any_column_privilege(c.oid, g.privilege) END
        ORDER BY g.place
        """;

    private static final String WITHOUT_USAGE = """
        SELECT quote_ident(current_user) FROM pg_namespace
        WHERE nspname = ?::name AND NOT has_schema_privilege(oid, 'USAGE')
        """;

    private final List<Need> needs;
    private final Set<Need> logged = ConcurrentHashMap.newKeySet();

    private record Missing(Need need, String user) {}

    PrivilegeCheck(Purpose purpose) {
        needs = purpose.needs();
    }

    /** Fails if the schema exists and the user may not access it. */
    static void requireUsage(DatabaseConnection connection) throws SQLException {
        var schema = connection.tables().schema();
        var users = connection.queryStrings(WITHOUT_USAGE, schema);
        if (!users.isEmpty()) {
            throw SqlErrorKind.permissionDenied("the user " + users.getFirst() + " may not use the schema " + schema
                    + ". Run GRANT USAGE ON SCHEMA " + Tables.quote(schema) + " TO " + users.getFirst());
        }
    }

    /** Fails if a required privilege is missing, and logs each other missing privilege once. */
    void verify(DatabaseConnection connection) throws SQLException {
        var tables = connection.tables();
        var missing = connection.query(
                MISSING,
                row -> new Missing(needs.get(row.getInt(1) - 1), row.getString(2)),
                needs.stream().map(each -> tables.prefix() + each.table()).toArray(String[]::new),
                needs.stream().map(each -> each.privilege().name()).toArray(String[]::new),
                tables.schema());
        var required = missing.stream()
                .filter(each -> each.need().consequence() == null)
                .toList();
        if (!required.isEmpty()) {
            throw SqlErrorKind.permissionDenied("the user "
                    + required.getFirst().user() + " lacks required privileges. Run " + grants(required, tables));
        }
        missing.stream()
                .filter(each -> logged.add(each.need()))
                .collect(groupingBy(each -> String.valueOf(each.need().consequence())))
                .forEach((consequence, group) -> LOG.warn(
                        "The user {} lacks privileges, so {}. Run {}",
                        group.getFirst().user(),
                        consequence,
                        grants(group, tables)));
    }

    private static String grants(List<Missing> missing, Tables tables) {
        var byTable = missing.stream()
                .map(Missing::need)
                .collect(groupingBy(
                        Need::table,
                        LinkedHashMap::new,
                        mapping(each -> each.privilege().name(), joining(", "))));
        return byTable.entrySet().stream()
                .map(each -> "GRANT " + each.getValue() + " ON " + tables.name(each.getKey()) + " TO "
                        + missing.getFirst().user())
                .collect(joining("; "));
    }
}
