package dev.casty.tests.guarantees.execution;

import dev.casty.saga.SagaStatus;
import dev.casty.spi.Projector;
import dev.casty.tests.guarantees.program.Trade;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The shop's actors, as the release of one node sees them. The methods that read them block. */
public interface Shop {
    /** An account's sales, of which the first {@code erased} came before its latest erasure. */
    record Sales(List<Integer> all, int erased) {}

    /** A logged sale. Its buyer is empty if it was erased. */
    record Logged(int sale, String buyer) {}

    static String buyer(int sale) {
        return "<buyer " + sale + ">";
    }

    /** Sends the message of a trade other than a rebuild. The id must be unique. */
    CompletableFuture<?> send(Trade trade, int number, int id);

    Projector report(Map<String, List<Integer>> table);

    Projector sqlReport();

    Sales sales(int account);

    List<Logged> history(int account);

    /** Returns the number of sales in the account's row of the view, or 0 if it has none. */
    int salesInView(int account);

    Optional<SagaStatus> status(int purchase);

    /** Returns what a saga has booked on the buyer's and on the seller's ledger. */
    List<Integer> bookings(int purchase);
}
