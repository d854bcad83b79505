package casty.samples.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the dashboard's overview reports the sample's faults, except for the full disk, which a test can't set
 * up.
 */
@Slow
@Rotating
class FaultsTest {
    private static final Pattern ADDRESS = Pattern.compile("\"address\":\"([^\"]+)\"");
    private static final List<String> FAULTS = List.of(
            "wait for each other",
            "/office has been busy with Clerk.Print",
            "has failed 3 times with Till.Charge",
            "replicated actors are missing a replica");

    private static String get(URI page, String view) throws IOException {
        try (var answer = page.resolve("/api/" + view).toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Combines the overviews of all nodes, as the page does. */
    private static String ofAllNodes(URI page) throws IOException {
        var nodes = ADDRESS.matcher(get(page, "cluster"))
                .results()
                .map((MatchResult each) -> each.group(1))
                .toList();
        var all = new StringBuilder();
        for (var each : nodes) {
            try {
                all.append(get(page, "overview?node=" + each));
            } catch (IOException e) {
                all.append(e); // the node has just died
            }
        }
        return all.toString();
    }

    @Test
    void theOverviewReportsEveryFault(@TempDir Path folder) throws IOException, InterruptedException {
        try (var shop = new Main(folder)) {
            shop.open();
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
            var seen = ofAllNodes(shop.page());
            while (!FAULTS.stream().allMatch(seen::contains) && System.nanoTime() < end) {
                Thread.sleep(500);
                seen = ofAllNodes(shop.page());
            }
            assertThat(seen).contains(FAULTS);
        }
    }
}
