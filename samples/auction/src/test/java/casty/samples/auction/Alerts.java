package casty.samples.auction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Scrapes the instances in real time, and evaluates the project's alert rules on those samples with promtool. */
final class Alerts implements AutoCloseable {
    private static final Path RULES =
            Path.of("../monitoring/prometheus/alerts.yml").toAbsolutePath();
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Pattern SAMPLE = Pattern.compile("(?m)^(casty_\\w+)\\{(.*)} (\\S+)$");
    private static final Pattern ALERT_NAME = Pattern.compile("alertname=\"(\\w+)\"");

    /** The value of each series, and whether all instances responded. */
    private record Scrape(Map<String, String> values, boolean isComplete) {}

    private final String rules = Files.readString(RULES);
    private final List<Scrape> scrapes = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService scraper = Executors.newSingleThreadScheduledExecutor();

    Alerts(Client... instances) throws IOException {
        scrape(instances);
        scraper.scheduleAtFixedRate(
                () -> scrape(instances), INTERVAL.toSeconds(), INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    static void assumeInstalled() {
        boolean isInstalled = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool")));
        assumeTrue(
                isInstalled || "required".equals(System.getProperty("casty.promtool")), "promtool is not on the PATH");
    }

    private void scrape(Client... instances) {
        var values = new HashMap<String, String>();
        boolean isComplete = true;
        for (var instance : instances) {
            var response = instance.get("/actuator/prometheus");
            isComplete &= response.status() == 200;
            var target = "job=\"auction\",instance=\"" + instance.port() + "\"";
            SAMPLE.matcher(response.body())
                    .results()
                    .filter(sample -> rules.contains(sample.group(1)))
                    .forEach(sample ->
                            values.put(sample.group(1) + "{" + target + "," + sample.group(2) + "}", sample.group(3)));
        }
        scrapes.add(new Scrape(values, isComplete));
    }

    void awaitFiring(String... names) {
        Deployment.WAIT
                .pollInterval(INTERVAL)
                .untilAsserted(() -> assertThat(firing()).contains(names));
    }

    void awaitResolved(String... names) {
        Deployment.WAIT
                .pollInterval(INTERVAL)
                .untilAsserted(() -> assertThat(firing()).doesNotContain(names));
    }

    /** Runs a rule test that expects no alerts, and takes the names of the firing ones from its failure message. */
    private Set<String> firing() throws IOException, InterruptedException {
        var history = List.copyOf(scrapes);
        assertThat(history.getLast().isComplete())
                .as("all instances serve their metrics")
                .isTrue();
        var file = Path.of("target", "alerts.json");
        Client.JSON.writeValue(file, ruleTest(history));
        var process = new ProcessBuilder("promtool", "test", "rules", file.toString())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        var names =
                ALERT_NAME.matcher(output).results().map(each -> each.group(1)).collect(Collectors.toSet());
        if (process.waitFor() != 0 && names.isEmpty()) {
            throw new IOException("promtool failed: " + output);
        }
        System.out.println(Instant.now() + " firing: " + names);
        return names;
    }

    private static Map<String, ?> ruleTest(List<Scrape> history) {
        var series = history.stream()
                .flatMap(scrape -> scrape.values().keySet().stream())
                .distinct()
                .map(name -> Map.of("series", name, "values", valuesOf(name, history)))
                .toList();
        var interval = INTERVAL.toSeconds() + "s";
        var now = INTERVAL.toSeconds() * (history.size() - 1) + "s";
        var query = Map.of("expr", "ALERTS{alertstate='firing'}", "eval_time", now);
        var test = Map.of("interval", interval, "input_series", series, "promql_expr_test", List.of(query));
        return Map.of("rule_files", List.of(RULES.toString()), "evaluation_interval", interval, "tests", List.of(test));
    }

    private static String valuesOf(String series, List<Scrape> history) {
        return history.stream()
                .map(scrape -> scrape.values().getOrDefault(series, "stale"))
                .collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        scraper.shutdownNow();
    }
}
