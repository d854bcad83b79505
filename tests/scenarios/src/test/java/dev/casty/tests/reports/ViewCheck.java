package dev.casty.tests.reports;

import static dev.casty.tests.reports.Violation.Kind.VIEW_UNAVAILABLE;
import static dev.casty.tests.reports.Violation.Kind.WRONG_SQL_VIEW;
import static dev.casty.tests.reports.Violation.Kind.WRONG_VIEW;
import static java.util.stream.Collectors.joining;

import dev.casty.journal.JournalException;
import dev.casty.query.Page;
import dev.casty.query.ViewNotReadyException;
import dev.casty.tests.workflows.Dice;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a node's view with the states in the model. An answer must be right at once, and a refusal must end unless the view
 * can't be complete. An account with a value that doesn't fit its column may have any row or none.
 */
final class ViewCheck {
    private static final int QUERIES = 5;

    private final Client client;
    private final ViewShape view;
    private final Tally tally;
    private final boolean mayRefuse;
    private final Set<String> overflowing = new HashSet<>();
    private final List<List<@Nullable Object>> rows = new ArrayList<>();

    /** With {@code isMixed}, a node of the other release is running too. */
    ViewCheck(Client client, ViewShape view, Model model, boolean isMixed, Tally tally) {
        this.client = client;
        this.view = view;
        this.tally = tally;
        mayRefuse =
                isMixed || model.accounts().stream().anyMatch(each -> model.isUnreadable(each.key(), client.release()));
        for (var each : model.accounts()) {
            if (view.overflows(each)) {
                overflowing.add(each.key());
            } else if (view.lists(each)) {
                rows.add(view.row(each));
            }
        }
    }

    void checkQueries(Dice dice) {
        check(Query.all(client), Page.MAX_SIZE);
        var indexed = IntStream.range(0, view.columns().size())
                .filter(at -> view.columns().get(at).isIndexed())
                .boxed()
                .toList();
        for (int left = indexed.isEmpty() ? 0 : QUERIES; left > 0; left--) {
            var query = Query.all(client);
            for (int filters = dice.oneOf(List.of(0, 1, 1, 2)); filters > 0; filters--) {
                query = query.filtered(client, view, dice.oneOf(indexed), rows, dice);
            }
            check(dice.oneIn(3) ? query : query.ordered(view, dice.oneOf(indexed), dice.oneIn(2)), dice.between(1, 5));
        }
    }

    private void check(Query query, int pageSize) {
        Patience.until(VIEW_UNAVAILABLE, () -> {
            try {
                compare(query, pageSize);
                tally.count("queries on views");
            } catch (ViewNotReadyException | JournalException e) {
                if (!mayRefuse) {
                    throw new Violation(VIEW_UNAVAILABLE, query.text() + " still fails", e);
                }
                tally.count("queries on views that can't be complete");
            }
        });
    }

    private void compare(Query query, int pageSize) {
        var subject = query.text() + " in release " + client.release().number();
        var expected = rows.stream().filter(query.filter()).toList();
        var actual = new ArrayList<List<@Nullable Object>>();
        var token = "";
        do {
            var page = query.query().page(pageSize, token);
            for (var each : page.items()) {
                if (!overflowing.contains(each.key())) {
                    actual.add(normalized(Client.components(each.row())));
                }
            }
            token = page.next();
        } while (!token.isEmpty() && actual.size() <= rows.size());
        Violation.requireEqual(WRONG_VIEW, subject, expected, byKey(actual));
        Violation.requireEqual(
                WRONG_VIEW,
                "the order of " + subject,
                actual.stream().sorted(query.order()).toList(),
                actual);
        long count = query.query().count();
        if (count < expected.size() || count > expected.size() + overflowing.size()) {
            throw new Violation(
                    WRONG_VIEW, "the count of " + subject + " must be " + expected.size() + ", but was " + count);
        }
    }

    /** The SQL view can't refuse a query, so it must only become right. */
    void checkSql(Database database) {
        if (mayRefuse) {
            return;
        }
        var sql = view.columns().stream()
                .map(each -> '"' + each.label() + '"')
                .collect(joining(", ", "SELECT ", " FROM shop.casty_view_account" + client.packageName()));
        Patience.until(WRONG_SQL_VIEW, () -> {
            try {
                var actual = database.query(sql, this::read).stream()
                        .filter(each -> !overflowing.contains(String.valueOf(each.getFirst())))
                        .toList();
                Violation.requireEqual(WRONG_SQL_VIEW, sql, rows, byKey(actual));
            } catch (Violation e) {
                throw e.kind == WRONG_SQL_VIEW ? e : new Violation(WRONG_SQL_VIEW, "the SQL view can't be read", e);
            }
        });
        tally.count("SQL views");
    }

    private List<@Nullable Object> read(ResultSet row) throws SQLException {
        var values = new ArrayList<@Nullable Object>();
        for (var column : view.columns()) {
            var type = column.type() == ValueType.INSTANT ? OffsetDateTime.class : column.type().valueClass;
            Object value = row.getObject(column.label(), type);
            values.add(value instanceof OffsetDateTime time ? toInstant(time) : value);
        }
        return normalized(values);
    }

    /** The driver represents the infinities by its own extremes. */
    private static Instant toInstant(OffsetDateTime time) {
        if (time.equals(OffsetDateTime.MIN)) {
            return Instant.MIN;
        }
        return time.equals(OffsetDateTime.MAX) ? Instant.MAX : time.toInstant();
    }

    private static List<@Nullable Object> normalized(List<@Nullable Object> values) {
        values.replaceAll(ValueType::normalized);
        return values;
    }

    private static List<List<@Nullable Object>> byKey(List<List<@Nullable Object>> rows) {
        return rows.stream()
                .sorted(Comparator.comparing(each -> String.valueOf(each.getFirst())))
                .toList();
    }
}
