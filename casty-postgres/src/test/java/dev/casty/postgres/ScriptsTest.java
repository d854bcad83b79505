package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The scripts for the table versions can be repeated, and all ways to the newest format lead to the same tables. */
class ScriptsTest {
    private static final String CATALOG = """
        SELECT replace(line, '$.', '') FROM pg_class c, LATERAL (
            SELECT concat_ws(' ', relname, (SELECT array_agg(o ORDER BY o) FROM unnest(reloptions) o), pg_get_indexdef(c.oid))
            UNION ALL SELECT concat_ws(' ', relname, conname, pg_get_constraintdef(oid)) FROM pg_constraint WHERE conrelid = c.oid
            UNION ALL SELECT concat_ws(' ', relname, attnum, attname, atttypid, attcollation, attnotnull, attstorage, attidentity,
                (SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = c.oid AND adnum = attnum))
            FROM pg_attribute WHERE attrelid = c.oid) AS lines (line)
        WHERE relnamespace = '$'::regnamespace
        UNION ALL SELECT version::text FROM $.casty_version ORDER BY 1
        """;

    private final Sql sql = new Sql();

    private static List<String> catalog(Sql sql) {
        return sql.run(CATALOG);
    }

    @Test
    void theBaselineCreatesWhatTheUpgradesLeadTo() {
        var upgraded = new Sql();
        upgraded.createTables(1);
        upgraded.run((upgraded.journal().script(1) + upgraded.journal().upgradeScript()).repeat(2)
                + "ALTER TABLE $.casty_state ADD actor_key text[]");

        sql.run(sql.journal().script().repeat(2));

        assertThat(catalog(sql)).contains("3").isEqualTo(catalog(upgraded));
    }

    @Test
    void theScriptForNewTablesNeverUpgradesExistingOnes() {
        sql.createTables(2);
        var before = catalog(sql);

        sql.run(sql.journal().script());

        assertThat(catalog(sql)).doesNotContain("3").isEqualTo(before);
    }
}
