package casty.samples.cart;

import static org.assertj.core.api.Assertions.assertThat;

import casty.samples.printed.Printed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MainTest {
    private static final Path ORDERS = Path.of("shopping-cart/src/main/resources/casty/samples/cart/orders.csv");
    private static final String HEADER = "order,customer,action,article,quantity,price";

    @TempDir
    Path folder;

    @Test
    void mainPrintsWhatTheGuideShows() throws Exception {
        Printed.expect(MainTest.class, new Main()::main, ORDERS.toString());
    }

    @Test
    void theTotalsMatchAPlainLoopOverTheFile() throws Exception {
        var printed = Printed.by(new Main()::main, ORDERS.toString());

        var totals = new TreeMap<String, Long>();
        plainCarts(Files.readAllLines(ORDERS)).forEach((customer, cart) -> totals.put(customer, cart.cents()));
        assertThat(totals).hasSize(8);
        totals.forEach((customer, cents) -> assertThat(printed)
                .containsPattern("(?m)^  " + customer + " +" + cents / 100 + "\\." + twoDigits(cents % 100) + " for"));
    }

    @Test
    void ordersRepeatedInASecondRunCountOnce() throws Exception {
        run(HEADER, "1,ada,add,tea,1,2.50", "2,ada,add,cup,1,6.20");

        assertThat(run(HEADER, "1,ada,add,tea,1,2.50", "2,ada,add,cup,1,6.20", "3,ada,add,tea,1,2.50"))
                .contains("done: 1 order, and 2 in earlier runs")
                .containsPattern("ada +11.20 for 3 orders");
    }

    @Test
    void anOrderNumberReusedFromAnEarlierRunIsReported() throws Exception {
        run(HEADER, "1,ada,add,tea,1,2.50");

        assertThat(run(HEADER, "1,ada,add,tea,7,2.50"))
                .contains("orders.csv:2: an earlier run had another order 1; give this one a new number")
                .containsPattern("ada +2.50 for 1 order");
    }

    @Test
    void aCustomerWhoseNameIsTooLongForAKeyIsReported() throws Exception {
        assertThat(run(HEADER, "1," + "a".repeat(300) + ",add,tea,1,2.50", "2,b/o b,add,tea,1,2.50"))
                .contains("orders.csv:2: this customer can't have a cart")
                .containsPattern("b/o b +2.50 for 1 order");
    }

    @Test
    void aFailingOrderDoesNotAffectOtherOrders() throws Exception {
        var lines = new ArrayList<>(List.of(HEADER));
        for (int i = 0; i < 6; i++) {
            lines.add("a" + i + ",ada,add,tea,1,0.10");
            lines.add("v" + i + ",ada,voucher,,7,");
        }

        assertThat(run(lines.toArray(String[]::new)))
                .contains("orders.csv:13: ada's cart crashed on order v5, and kept all others: Non-terminating")
                .containsPattern("ada +0.60 for 6 orders");
    }

    /** Runs the sample on these lines, with the same journal on every call. */
    private String run(String... lines) throws Exception {
        var file = Files.write(folder.resolve("orders.csv"), List.of(lines));
        return Printed.by(
                new Main()::main, file.toString(), folder.resolve("journal").toString());
    }

    /** Computes the same carts without actors, in whole cents. A voucher for a third fails and is skipped. */
    private static Map<String, PlainCart> plainCarts(List<String> lines) {
        var carts = new HashMap<String, PlainCart>();
        for (var line : lines) {
            var fields = line.split(",");
            if (line.matches("\\d+,\\w+,add,[^,]+,[1-9]\\d*,\\d+\\.\\d\\d")) {
                var cents = Integer.parseInt(fields[4]) * Long.parseLong(fields[5].replace(".", ""));
                cart(carts, fields[1]).items.merge(fields[3], cents, Long::sum);
            } else if (line.matches("\\d+,\\w+,remove,.+")) {
                cart(carts, fields[1]).items.remove(fields[3]);
            } else if (line.matches("\\d+,\\w+,voucher,,\\d+,") && !fields[4].equals("3")) {
                var cart = cart(carts, fields[1]);
                cart.discount += divideHalfEven(cart.cents(), Long.parseLong(fields[4]));
            }
        }
        return carts;
    }

    private static PlainCart cart(Map<String, PlainCart> carts, String customer) {
        return carts.computeIfAbsent(customer, who -> new PlainCart());
    }

    private static long divideHalfEven(long amount, long parts) {
        long whole = amount / parts;
        long twice = 2 * (amount % parts);
        return twice > parts || (twice == parts && whole % 2 == 1) ? whole + 1 : whole;
    }

    private static String twoDigits(long cents) {
        return (cents < 10 ? "0" : "") + cents;
    }

    private static final class PlainCart {
        final Map<String, Long> items = new HashMap<>();
        long discount;

        long cents() {
            return items.values().stream().mapToLong(Long::longValue).sum() - discount;
        }
    }
}
