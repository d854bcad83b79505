package dev.casty.tests.reports;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The view of one release. Its first column is the account's key.
 *
 * @param period an account is left out if its number of changes is a multiple of this
 * @param levels the two constants of an enum that only the row uses
 */
record ViewShape(List<Column> columns, int version, int period, boolean returnsOptional, List<String> levels) {
    boolean lists(Account account) {
        return account.changes() % period != 0;
    }

    List<@Nullable Object> row(Account account) {
        var row = new ArrayList<@Nullable Object>();
        columns.forEach(each -> row.add(ValueType.normalized(each.value().of(account))));
        return row;
    }

    /** Returns whether the account's row has a value that its column need not hold. */
    boolean overflows(Account account) {
        return lists(account)
                && !columns.stream()
                        .allMatch(each -> each.type().fitsColumn(each.value().of(account), each.isIndexed()));
    }
}
