package casty.samples.cart;

import casty.samples.cart.Cart.Outcome;
import casty.samples.cart.Cart.Summary;
import casty.samples.cart.OrderFile.Entry;
import dev.casty.InvalidKeyException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Collects the outcomes of the orders, and prints them as a report. */
final class Report {
    private final List<String> leftOut;
    private final List<String> notDone = new ArrayList<>();
    private final Map<String, Summary> summaries = new TreeMap<>();
    private int done;
    private int doneBefore;

    /** Creates a report that starts with the error messages for the invalid rows. */
    Report(List<String> leftOut) {
        this.leftOut = leftOut;
    }

    /** Waits for the cart's reply to an order, and records the outcome. */
    void order(Entry entry, CompletableFuture<Outcome> answer) {
        var number = entry.order().number();
        try {
            switch (answer.join()) {
                case DONE -> done++;
                case DONE_BEFORE -> doneBefore++;
                case NUMBER_TAKEN ->
                    notDone.add(entry.place() + ": an earlier run had another order " + number
                            + "; give this one a new number");
            }
        } catch (CompletionException e) {
            notDone.add(entry.place() + ": " + entry.customer() + "'s cart crashed on order " + number
                    + ", and kept all others: " + rootOf(e).getMessage());
        }
    }

    void invalidCustomer(Entry entry, InvalidKeyException cause) {
        notDone.add(entry.place() + ": this customer can't have a cart: " + cause.getMessage());
    }

    void summary(String customer, Summary summary) {
        summaries.put(customer, summary);
    }

    void print() {
        print("left out", leftOut);
        print("not done", notDone);
        IO.println("done: " + orders(done) + (doneBefore > 0 ? ", and " + doneBefore + " in earlier runs" : ""));
        summaries.forEach(Report::print);
        print("all", sum());
    }

    private static void print(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            IO.println(title + ":");
            lines.forEach(line -> IO.println("  " + line));
            IO.println();
        }
    }

    private static void print(String customer, Summary summary) {
        System.out.printf("  %-10s %10s for %s%n", customer, summary.total(), orders(summary.orders()));
    }

    private Summary sum() {
        return new Summary(
                summaries.values().stream().mapToInt(Summary::orders).sum(),
                summaries.values().stream().map(Summary::total).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    private static String orders(int count) {
        return count + (count == 1 ? " order" : " orders");
    }

    /** Returns the root cause, which is the exception that the cart threw. */
    private static Throwable rootOf(Throwable failure) {
        return failure.getCause() == null ? failure : rootOf(failure.getCause());
    }
}
