package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the page of a system with a million actors in a real browser. */
@Slow
class CrowdedPageTest {
    private static final int WORKERS = Math.min(1_000_000, Depth.scaled(1_000_000));
    /** Two carts, the till and the hanging worker. */
    private static final int OTHERS = 4;

    @RegisterExtension
    static final Visitor VISITOR = new Visitor();

    @Test
    void aLongActorListCanBePagedSortedAndSearched() throws InterruptedException, IOException {
        try (var shop = new Shop(WORKERS);
                var dashboard = Dashboard.builder().bind("localhost", 0).start(shop.system)) {
            shop.hang("zebra").send(new Worker.Ping());
            var all = String.format(Locale.US, "%,d", WORKERS + OTHERS);

            VISITOR.visit(dashboard, "actors");
            VISITOR.reads("1 to 50 of " + all);
            VISITOR.clicks("Next");
            VISITOR.reads("51 to 100 of " + all);
            assertThat(VISITOR.counts("tbody tr")).isEqualTo(50);

            VISITOR.clicks("most waiting first");
            VISITOR.reads("1 to 50 of " + all, "/zebra");
            VISITOR.takesPicture("crowded");

            VISITOR.browser().press("/");
            VISITOR.browser().type("worker-" + (WORKERS - 1));
            VISITOR.reads("1 to 1 of 1", "/worker-" + (WORKERS - 1));
        }
    }
}
