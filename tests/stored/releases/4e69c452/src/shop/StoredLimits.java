package shop;

import static dev.casty.tests.stored.reader.Check.soon;
import static dev.casty.tests.stored.reader.Check.that;

import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import java.util.Optional;

/**
 * Three exhausted limits, each with work that waits: for a killed process's permits, for the next day, and for the next
 * century.
 */
final class StoredLimits extends Contents {
    StoredLimits(Store store) {
        super(store);
    }

    @Override
    void read() throws Exception {
        hasFacts("daily-6", "errand-1/carry", "errand-2/carry", "errand-3/carry");
        reread();
    }

    @Override
    void reread() throws Exception {
        for (int number : range(1, 3)) {
            soon(
                    "errand " + number,
                    SagaStatus.Phase.COMPLETED,
                    () -> ErrandRef.of(system, number).ask(new GetStatus()).phase());
        }
        soon("a saga that ended long ago", Optional.empty(), () -> ErrandRef.find(system, 0));
        that("a limit has forgotten its starts", !world.facts.containsKey("quota-6"));
    }
}
