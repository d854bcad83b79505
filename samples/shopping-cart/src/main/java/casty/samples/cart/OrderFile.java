package casty.samples.cart;

import casty.samples.cart.Order.Add;
import casty.samples.cart.Order.Remove;
import casty.samples.cart.Order.Voucher;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;

/**
 * The parsed contents of an order file.
 *
 * @param leftOut an error message for each row that isn't a valid order
 */
record OrderFile(List<Entry> entries, List<String> leftOut) {
    private static final List<String> COLUMNS = List.of("order", "customer", "action", "article", "quantity", "price");

    /**
     * An order and its origin.
     *
     * @param place the file name and line number
     */
    record Entry(String place, String customer, Order order) {}

    /**
     * Reads an order file, skipping invalid rows.
     *
     * @throws UnreadableException if the file has another format, or if all of its rows are invalid
     */
    static OrderFile read(Path path) throws UnreadableException {
        var entries = new ArrayList<Entry>();
        var leftOut = new ArrayList<String>();
        var places = new HashMap<String, String>();
        for (var row : Row.readAll(path, COLUMNS)) {
            // Decimal commas affect the whole file, and vouchers would apply to the few prices without a fraction.
            if (row.cells().getField("price").contains(",")) {
                throw row.wrong("price", "save the file with decimal points, and without thousands separators");
            }
            try {
                var entry = new Entry(row.place(), row.text("customer"), order(row));
                var other = places.putIfAbsent(entry.order().number(), row.place());
                if (other != null) {
                    throw row.wrong("order", other + " has that number, too; write another");
                }
                entries.add(entry);
            } catch (UnreadableException e) {
                leftOut.add(e.getMessage());
            }
        }
        if (entries.isEmpty() && !leftOut.isEmpty()) {
            throw new UnreadableException(
                    "None of " + leftOut.size() + " rows can be read. The first: " + leftOut.getFirst());
        }
        return new OrderFile(entries, leftOut);
    }

    private static Order order(Row row) throws UnreadableException {
        var number = row.matching("order", "[\\w-]+", "write only letters, digits and hyphens");
        return switch (row.text("action").toLowerCase(Locale.ROOT)) {
            case "add" -> new Add(number, row.text("article"), quantity(row), price(row));
            case "remove" -> new Remove(number, row.text("article"));
            case "voucher" -> new Voucher(number, quantity(row));
            default -> throw row.wrong("action", "write add, remove or voucher");
        };
    }

    private static int quantity(Row row) throws UnreadableException {
        return Integer.parseInt(row.matching("quantity", "0*[1-9]\\d{0,8}", "write a whole number above zero"));
    }

    private static BigDecimal price(Row row) throws UnreadableException {
        return new BigDecimal(row.matching("price", "\\d+(\\.\\d\\d?)?", "write an amount such as 12.50")).setScale(2);
    }
}
