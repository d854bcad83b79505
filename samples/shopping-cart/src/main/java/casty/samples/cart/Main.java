package casty.samples.cart;

import casty.samples.cart.Cart.GetSummary;
import casty.samples.cart.Cart.Outcome;
import casty.samples.cart.Cart.Take;
import casty.samples.cart.OrderFile.Entry;
import dev.casty.ActorSystem;
import dev.casty.InvalidKeyException;
import dev.casty.dashboard.Dashboard;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Reads a file of orders, gives each customer a cart, and prints what each of them owes. */
final class Main {
    /** The ask timeout. It is long because all orders are sent at once, and the last one waits for all others. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    /**
     * The optional arguments are the order file and the journal directory. Without a directory, the carts are discarded
     * when the program exits.
     */
    void main(String[] args) throws IOException, URISyntaxException {
        var file = isGiven(args, 0)
                ? Path.of(args[0])
                : Path.of(Main.class.getResource("orders.csv").toURI());
        try {
            run(OrderFile.read(file), isGiven(args, 1) ? Path.of(args[1]) : JournalFolder.temporary());
        } catch (UnreadableException | JournalException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private static boolean isGiven(String[] args, int index) {
        return args.length > index && !args[index].isEmpty();
    }

    private static void run(OrderFile file, Path journal) throws IOException {
        // region run
        var report = new Report(file.leftOut());
        try (var system = ActorSystem.builder().journal(FileJournal.at(journal)).build()) {
            var carts = new TreeMap<String, CartRef>();
            var answers = new LinkedHashMap<Entry, CompletableFuture<Outcome>>();
            for (var entry : file.entries()) {
                try {
                    var cart = carts.computeIfAbsent(entry.customer(), customer -> CartRef.of(system, customer));
                    answers.put(entry, cart.askAsync(new Take(entry.order()), TIMEOUT));
                } catch (InvalidKeyException e) {
                    report.invalidCustomer(entry, e);
                }
            }
            answers.forEach(report::order);
            carts.forEach((customer, cart) -> report.summary(customer, cart.ask(new GetSummary())));
            if (System.getenv("DASHBOARD") != null) {
                show(system);
            }
        }
        report.print();
        // endregion run
    }

    // region dashboard
    /** Serves the dashboard until the user presses Enter. */
    private static void show(ActorSystem system) throws IOException {
        try (var dashboard = Dashboard.start(system)) {
            System.err.println("The carts are at " + dashboard.address() + " until you press Enter.");
            System.in.read();
        }
    }
    // endregion dashboard
}
