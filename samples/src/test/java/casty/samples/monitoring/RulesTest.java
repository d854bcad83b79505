package casty.samples.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * Checks that the alerts fire, and that they and the Grafana dashboard use only meters that the reference lists.
 */
class RulesTest {
    private static final Path REFERENCE = Path.of("../docs/reference/meters.md");
    private static final Path ALERTS = Path.of("monitoring/prometheus/alerts.yml");
    private static final Path ALERT_TESTS = ALERTS.resolveSibling("alerts-test.yml");
    private static final Path DASHBOARD = Path.of("monitoring/grafana/casty.json");

    private static final Pattern NAME = Pattern.compile("\\bcasty_[a-z_]+");
    /** Matches a row of the reference's meter table: name, type and unit. */
    private static final Pattern METER = Pattern.compile("(?m)^\\| `(casty\\.[a-z.]+)` \\| (\\w+) \\| (\\w*) \\|");

    private static Set<String> namesIn(String text) {
        var names = NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
        assertThat(names).as("the names of meters").isNotEmpty();
        return names;
    }

    private static Set<String> known() throws IOException {
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        METER.matcher(Files.readString(REFERENCE)).results().forEach(meter -> {
            var name = meter.group(1);
            var unit = meter.group(3);
            switch (meter.group(2)) {
                case "gauge" -> Gauge.builder(name, () -> 1).baseUnit(unit).register(registry);
                case "counter" -> Counter.builder(name).baseUnit(unit).register(registry);
                default -> Timer.builder(name).register(registry);
            }
        });
        return namesIn(registry.scrape());
    }

    @Test
    void alertsUseOnlyDocumentedMeters() throws IOException {
        assertThat(known()).containsAll(namesIn(Files.readString(ALERTS)));
    }

    @Test
    void theDashboardUsesOnlyDocumentedMeters() throws IOException {
        assertThat(known()).containsAll(namesIn(Files.readString(DASHBOARD)));
    }

    @Test
    void theDashboardShowsEveryMeterThatAnAlertUses() throws IOException {
        assertThat(namesIn(Files.readString(DASHBOARD))).containsAll(namesIn(Files.readString(ALERTS)));
    }

    @Test
    void everyAlertHasATestInWhichItFires() throws IOException {
        var tests = Files.readString(ALERT_TESTS);
        assertThat(Pattern.compile("- alert: (\\w+)")
                        .matcher(Files.readString(ALERTS))
                        .results())
                .isNotEmpty()
                .allSatisfy(alert ->
                        assertThat(tests).containsPattern(alert.group(1) + "\\s+eval_time: \\w+\\s+exp_alerts:\\s+-"));
    }

    @Test
    void theAlertsPassTheirTests() throws IOException, InterruptedException {
        var promtool = startPromtool();
        var output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(promtool.waitFor()).as(output).isZero();
    }

    private static Process startPromtool() throws IOException {
        try {
            return new ProcessBuilder("promtool", "test", "rules", ALERT_TESTS.toString())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException missing) {
            Assumptions.assumeTrue(
                    "required".equals(System.getProperty("casty.promtool")), "promtool is not on the PATH");
            throw missing;
        }
    }
}
