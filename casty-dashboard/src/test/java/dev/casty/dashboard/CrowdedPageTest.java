package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the page of a system with a million actors in a real browser. */
@Rotating
@Slow
class CrowdedPageTest {
    private static final int WORKERS = Math.min(1_000_000, Depth.scaled(1_000_000));
    /** Two carts, the till and the hanging worker. */
    private static final int OTHERS = 4;

    @RegisterExtension
    static final PageDriver PAGE = new PageDriver();

    @Test
    void aLongActorListCanBePagedSortedAndSearched() throws InterruptedException, IOException {
        try (var shop = new Shop(WORKERS);
                var dashboard = Dashboard.builder().bind("localhost", 0).start(shop.system)) {
            shop.hang("zebra").send(new Worker.Ping());
            var all = String.format(Locale.US, "%,d", WORKERS + OTHERS);

            PAGE.visit(dashboard, "actors");
            PAGE.awaitText("1 to 50 of " + all);
            PAGE.click("Next");
            PAGE.awaitText("51 to 100 of " + all);
            assertThat(PAGE.count("tbody tr")).isEqualTo(50);

            PAGE.click("most waiting first");
            PAGE.awaitText("1 to 50 of " + all, "/zebra");
            PAGE.screenshot("crowded");

            PAGE.browser().type("/");
            PAGE.browser().type("worker-" + (WORKERS - 1));
            PAGE.awaitText("1 to 1 of 1", "/worker-" + (WORKERS - 1));
        }
    }
}
