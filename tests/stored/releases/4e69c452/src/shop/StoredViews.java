package shop;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.query.Listed;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A complete view, a view whose backfill is unfinished, and states that {@code @Revert} keeps in their earlier version.
 */
final class StoredViews extends Contents {
    StoredViews(Store store) {
        super(store);
    }

    private static String key(int number) {
        return number == 10 ? "10/ü 50%" : "0" + number;
    }

    private void finds(String what, Callable<Stream<Listed<AccountRef, Account.Row>>> query, Integer... numbers)
            throws Exception {
        soon(
                "the query " + what,
                List.of(numbers),
                () -> query.call().map(each -> each.row().number()).toList());
    }

    private void hasOrders(String... totals) throws Exception {
        soon(
                "the orders",
                List.of(totals),
                () -> range(1, 4).stream()
                        .map(each -> OrderRef.of(system, each).ask(new Order.Read()))
                        .toList());
    }

    @Override
    void read() throws Exception {
        var view = AccountRef.view(system).numberAtMost(10);
        var row = Account.Row.of(3, "");
        soon(
                "the rows",
                range(1, 10).stream()
                        .map(each ->
                                List.of(AccountRef.of(system, key(each)), key(each), Account.Row.of(each, "public")))
                        .toList(),
                () -> view.stream()
                        .map(each -> List.of(each.ref(), each.key(), each.row()))
                        .toList());
        finds("by null", view.city(null)::stream, 3, 6, 9);
        finds("ordered by text", view.numberIn(List.of(2, 3, 4)).orderByCity()::stream, 4, 2, 3);
        finds("by boolean and enum", view.even(true).tier(Account.Tier.GOLD)::stream, 10);
        finds("by long and double", view.centsAtLeast(row.cents()).shareLessThan(1.25)::stream, 3, 4);
        finds(
                "by decimal and date",
                view.priceGreaterThan(row.price()).dayOnOrBefore(row.day().plusDays(2))::stream,
                4,
                5);
        finds("by time", view.dueSinceBefore(row.dueSince())::stream, 1, 2);
        finds("by UUID", view.card(row.card())::stream, 3);
        finds(
                "with a token of the release",
                () -> view.orderByDueSinceDescending().page(3, store.then().get("same-view-token")).items().stream(),
                7,
                6,
                5);
        if (isDatabase) {
            equal(
                    "the view in SQL",
                    List.of("account-09 f 9 90000000000 2.25 premium 9.25 t 2020-01-09"
                            + " 00000000-0000-0001-0000-000000000009 public"),
                    sql.run("SELECT concat_ws(' ', actor_name, city, even, number, cents, share, tier, price,"
                            + " due_since = '2017-07-14 02:40:09.123Z', day, card, email) FROM casty_view_account"
                            + " WHERE number = 9"));
        }
        AccountRef.of(system, key(2)).once("hide").ask(new Account.Open(-2, "public"));
        AccountRef.of(system, key(4)).once("change").ask(new Account.Open(1, "public"));
        finds("after changes", view.numberAtMost(5)::stream, 1, 3, 1, 5);

        soon("a view after its backfill", List.of(200L, 300L, 400L, 1100L), () -> Order.totals(system));
        OrderRef.of(system, 2).once("add").ask(new Order.Add(20));
        hasOrders("1100 cents", "2200 cents", "300 cents", "400 cents");
        soon(
                "the stored versions",
                Map.of(1, 4L),
                () -> system.inspector()
                        .operations()
                        .checkMigration("Order", _ -> {})
                        .join()
                        .versions());
        if (isDatabase) {
            equal(
                    "the version in SQL",
                    List.of("2 2200"),
                    sql.run("SELECT (state->>'@version') || ' ' || (state->>'total') FROM casty_state WHERE type ="
                            + " 'shop.Order' AND actor_key[1] = '2'"));
        }
    }

    @Override
    void reread() throws Exception {
        hasOrders("11 euros", "22 euros", "3 euros", "4 euros");
        finds("after changes", AccountRef.view(system).numberAtMost(5)::stream, 1, 3, 1, 5);
    }
}
