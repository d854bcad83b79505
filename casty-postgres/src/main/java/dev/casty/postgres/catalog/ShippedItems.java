package dev.casty.postgres.catalog;

import dev.casty.postgres.catalog.CatalogItem.Need;
import dev.casty.postgres.database.SqlFiles;
import dev.casty.postgres.database.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Derives the items from the SQL files in the jar, so that each object is defined in one place. */
final class ShippedItems {
    private static final Pattern TABLE = statement("CREATE TABLE IF NOT EXISTS (\\S+)");
    private static final Pattern COLUMN = statement("ALTER TABLE (\\S+) ADD COLUMN IF NOT EXISTS (\\w+)");
    private static final Pattern INDEX = statement("CREATE INDEX (?:IF NOT EXISTS )?(\\S+) ON (\\S+)");

    private ShippedItems() {}

    private static Pattern statement(String beginning) {
        return Pattern.compile("^ *" + beginning + ".*?;\\n", Pattern.MULTILINE | Pattern.DOTALL);
    }

    /** Returns the items of a repeatable file. {@code need} is given the quoted name of a table. */
    static List<CatalogItem> of(String file, Tables tables, Function<String, Need> need) {
        var sql = new SqlFiles(tables).read(file);
        var indexes = indexes(sql, tables, need);
        var items = new ArrayList<CatalogItem>();
        for (var found : TABLE.matcher(sql).results().toList()) {
            var table = found.group(1);
            var itsIndexes = indexes.stream()
                    .filter(each -> each.relation().equals(table))
                    .map(CatalogItem::ddl)
                    .collect(Collectors.joining());
            items.add(CatalogItem.table(need.apply(table), table, found.group() + itsIndexes, List.of()));
        }
        COLUMN.matcher(sql).results().map(ShippedItems::column).forEach(items::add);
        items.addAll(indexes);
        return items;
    }

    private static CatalogItem column(MatchResult found) {
        var name = "the column " + found.group(2) + " of " + found.group(1);
        return CatalogItem.columns(Need.OPTIONAL, name, found.group(1), List.of(found.group(2)), found.group());
    }

    /** Returns the indexes that a script creates. Those of a table that doesn't exist count as present. */
    static List<CatalogItem> indexes(String sql, Tables tables, Function<String, Need> need) {
        var schema = tables.schema().isEmpty() ? "" : Tables.quote(tables.schema()) + ".";
        return INDEX.matcher(sql)
                .results()
                .map(found -> CatalogItem.index(
                        need.apply(found.group(2)) == Need.OPTIONAL ? Need.OPTIONAL : Need.WANTED,
                        schema + found.group(1),
                        found.group(2),
                        found.group()))
                .toList();
    }
}
