package dev.casty.postgres.catalog;

import static dev.casty.postgres.database.SqlFiles.literal;

import dev.casty.postgres.database.Tables;
import dev.casty.postgres.database.ViewTable;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The SQL view over a view's rows, which only the application reads.
 *
 * <p>PostgreSQL can add columns to a view in place, but must drop it to remove or retype one. If nothing depends on the
 * view, it is therefore recreated with its owner, options and grants. Otherwise it keeps its earlier columns, none of which
 * may show the values of another release, because a backfill empties those. An integer is converted to the earlier type,
 * a removed column that nothing uses is null, and any other column fails when it is read. A retyped component also appears
 * under the name of its column in the table.
 */
record SqlView(ViewTable view, Tables tables, String name) {
    private static final Pattern PARAMETER = Pattern.compile("#(\\w+)");

    /** The columns of the table that the view reads. */
    private static final String SOURCES = """
        ARRAY (SELECT a.attname::text FROM pg_rewrite r
            JOIN pg_depend d ON d.classid = 'pg_rewrite'::regclass AND d.objid = r.oid
            JOIN pg_attribute a ON a.attrelid = d.refobjid AND a.attnum = d.refobjsubid
            WHERE r.ev_class = #oid AND a.attrelid <> r.ev_class AND a.attname NOT IN ('key', 'listed'))\
        """;

    /** The view's columns, in the form of the table's names. */
    private static final String SHAPE = """
        ARRAY (SELECT a.attname || '_' || t.typname FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
            WHERE a.attrelid = #oid AND a.attnum > 1)::text[]\
        """;

    /** The objects other than the view's own rule that would be dropped with it. */
    private static final String DEPENDENTS = """
        pg_depend d JOIN pg_class c ON c.oid = #oid AND d.deptype IN ('n', 'a')
            AND (d.refclassid, d.refobjid) IN (('pg_class'::regclass, c.oid), ('pg_type'::regclass, c.reltype))
            AND d.objid NOT IN (SELECT oid FROM pg_rewrite WHERE ev_class = c.oid)\
        """;

    private static final String DEFINE = """
        DECLARE
            sources text[] := #sources;
            hasDependents boolean := EXISTS (SELECT FROM #dependents);
            options text := (SELECT ' WITH (' || array_to_string(reloptions, ', ') || ')' FROM pg_class WHERE oid = #oid);
            list text;
            restore text[];
            command text;
            unfilled text := (SELECT string_agg(label, ', ') FROM unnest(#labels, #columns) AS w (label, source)
                WHERE source <> ALL (sources));
        BEGIN
            IF #exists AND unfilled IS NOT NULL THEN
                RAISE WARNING 'In %, these columns are null until their release has backfilled them: %', #name, unfilled;
            END IF;
            IF NOT hasDependents AND NOT #shape <@ #columns THEN
                restore := ARRAY (
                    SELECT concat('GRANT ', g.privilege_type, target, ' ON ', #name, ' TO ',
                        coalesce(nullif(g.grantee, 0)::regrole::text, 'PUBLIC'),
                        CASE WHEN g.is_grantable THEN ' WITH GRANT OPTION' END)
                    FROM (SELECT relacl, '' FROM pg_class WHERE oid = #oid
                        UNION ALL SELECT attacl, ' (' || quote_ident(attname) || ')' FROM pg_attribute
                        WHERE attrelid = #oid AND (attnum = 1 OR attname = ANY (#labels))) AS acls (acl, target),
                        aclexplode(acl) g);
                restore := ARRAY (SELECT concat('ALTER VIEW ', #name, ' OWNER TO ', relowner::regrole, '; COMMENT ON VIEW ',
                    #name, ' IS ', quote_nullable(obj_description(oid, 'pg_class'))) FROM pg_class WHERE oid = #oid) || restore;
                DROP VIEW #view;
            END IF;
            WITH wanted AS (
                SELECT * FROM unnest(#labels, #columns, #types) WITH ORDINALITY AS w (label, source, type, place)
            ), present AS (
                SELECT a.attnum, a.attname::text AS label, t.typname::text AS type
                FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid WHERE a.attrelid = #oid AND a.attnum > 1
            )
            SELECT string_agg(', ' || value || ' AS ' || quote_ident(label), '' ORDER BY place) INTO list FROM (
                SELECT p.attnum AS place, p.label, CASE
                    WHEN w.type = p.type OR w.type IN ('int4', 'int8') AND p.type IN ('int4', 'int8', 'numeric') THEN w.source
                    WHEN w.type IS NULL AND NOT EXISTS (SELECT FROM #dependents WHERE d.refobjsubid = p.attnum) THEN 'NULL'
                    ELSE '(' || quote_literal('the component ' || p.label || ' was removed or has another type')
                        || ' || left(key, 0))::int4::text'
                    END || '::' || p.type || CASE p.type WHEN 'text' THEN ' COLLATE "C"' ELSE '' END AS value
                FROM present p LEFT JOIN LATERAL (
                    SELECT * FROM wanted WHERE p.label IN (label, source) ORDER BY p.label <> label LIMIT 1) w ON true
                UNION ALL
                SELECT 10000 + place, CASE WHEN label IN (SELECT label FROM present) THEN source ELSE label END, source
                FROM wanted w WHERE NOT EXISTS (SELECT FROM present p WHERE p.label IN (w.label, w.source) AND p.type = w.type)
            ) AS list_items;
            IF NOT (hasDependents AND sources @> #columns AND sources <@ #columns) THEN
                EXECUTE concat('CREATE OR REPLACE VIEW ', #name, options,
                    ' AS SELECT substr(key, strpos(key, ''/'') + 1) AS actor_name', list, ' FROM ', #rows, ' WHERE listed');
            END IF;
            IF restore IS NOT NULL THEN
                -- Default privileges may have granted more than the earlier view did.
                FOREACH command IN ARRAY ARRAY (
                    SELECT concat('REVOKE ALL ON ', #name, ' FROM ', coalesce(nullif(g.grantee, 0)::regrole::text, 'PUBLIC'))
                    FROM pg_class c, aclexplode(c.relacl) g WHERE c.oid = #oid AND g.grantee <> c.relowner) || restore
                LOOP
                    EXECUTE command;
                END LOOP;
            END IF;
        END;
        """;

    private static final String IS_EXACT =
            "(#exists AND #shape @> #columns AND #shape <@ #columns AND #sources @> #columns)";

    static CatalogItem of(ViewTable view, Tables tables) {
        var sql = new SqlView(view, tables, tables.name(view.sqlView()));
        return new CatalogItem(
                CatalogItem.Kind.SQL_VIEW,
                CatalogItem.Need.WANTED,
                "the SQL view " + sql.name,
                sql.name,
                sql.expand(IS_EXACT),
                sql.expand(DEFINE),
                List.of());
    }

    /** Returns a query for the names of the objects that keep an SQL view from being recreated. */
    static String dependents(String name) {
        return "SELECT DISTINCT regexp_replace(pg_describe_object(d.classid, d.objid, 0), '^rule _RETURN on ', '')"
                + " FROM "
                + DEPENDENTS.replace("#oid", CatalogItem.oid(name)) + " ORDER BY 1";
    }

    private String expand(String template) {
        return PARAMETER.matcher(template).replaceAll(found -> Matcher.quoteReplacement(value(found.group(1))));
    }

    private String value(String parameter) {
        return switch (parameter) {
            case "view" -> name;
            case "name" -> literal(name);
            case "oid" -> CatalogItem.oid(name);
            case "exists" -> CatalogItem.exists(name);
            case "rows" -> literal(tables.name(view.table()));
            case "labels" -> array(ViewTable.Column::label);
            case "columns" -> array(ViewTable.Column::name);
            case "types" -> array(ViewTable.Column::type);
            case "sources" -> expand(SOURCES);
            case "shape" -> expand(SHAPE);
            case "dependents" -> expand(DEPENDENTS);
            default -> throw new IllegalArgumentException("unknown parameter " + parameter);
        };
    }

    private String array(Function<ViewTable.Column, String> text) {
        return CatalogItem.array(view.columns().stream().map(text).toList());
    }
}
