package casty.samples.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that the alerts and the Grafana dashboard use only meters that the guide lists, under their Prometheus names.
 */
class RulesTest {
    private static final Path GUIDE = Path.of("../docs/guide/see-what-runs.md");
    private static final Pattern NAME = Pattern.compile("\\bcasty_[a-z_]+");
    /** Matches a row of the guide's meter table: name, type and unit. */
    private static final Pattern METER = Pattern.compile("(?m)^\\| `(casty\\.[a-z.]+)` \\| (\\w+) \\| (\\w*) \\|");

    private static Set<String> namesIn(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> known() throws IOException {
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        METER.matcher(Files.readString(GUIDE)).results().forEach(meter -> {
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
        assertThat(known()).containsAll(namesIn(Files.readString(Path.of("monitoring/prometheus/alerts.yml"))));
    }

    @Test
    void theDashboardUsesOnlyDocumentedMeters() throws IOException {
        assertThat(known()).containsAll(namesIn(Files.readString(Path.of("monitoring/grafana/casty.json"))));
    }
}
