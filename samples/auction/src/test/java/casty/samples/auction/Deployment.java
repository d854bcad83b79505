package casty.samples.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Browser;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/** Two instances behind a load balancer, with PostgreSQL, a payment provider and a browser. */
final class Deployment implements AutoCloseable {
    static final String TOKEN = UUID.randomUUID().toString();
    static final ConditionFactory WAIT =
            await().atMost(Duration.ofMinutes(5)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));

    final PostgresServer database = PostgresServer.start();
    final PaymentServer payments = new PaymentServer();
    final Instance first;
    final Instance second;
    final LoadBalancer balancer;
    final Browser browser;

    /** Starts everything except the instances, whose logs will be {@code target/NAME-*.log}. */
    Deployment(String name) throws IOException {
        String[] options = {
            "--DATABASE=" + database.url(),
            "--payments.port=" + payments.port(),
            "--casty.repair.enabled=true",
            "--casty.repair.tokens.operator=" + TOKEN
        };
        first = new Instance(name + "-1", options);
        second = new Instance(name + "-2", options);
        balancer = new LoadBalancer(first.client.port(), second.client.port());
        browser = Browser.start();
        browser.setViewport(1280, 900, false);
    }

    static void assumeInstalled() {
        assumeTrue(
                PostgresServer.isInstalled() || "required".equals(System.getProperty("casty.test.postgres")),
                PostgresServer.MISSING);
        var wanted = System.getProperty("casty.browser", "");
        assumeTrue(
                wanted.equals("required") || (!wanted.equals("none") && Browser.isInstalled()),
                "the browser is disabled, or " + Browser.MISSING);
    }

    static void eventually(ThrowingRunnable assertion) {
        WAIT.untilAsserted(assertion);
    }

    void start(Release release) throws IOException {
        first.start(release);
        second.start(release);
    }

    void rollOut(Release release) throws IOException {
        second.upgradeTo(release);
        first.upgradeTo(release);
    }

    void awaitText(String... parts) {
        eventually(() -> assertThat(browser.text()).contains(parts));
    }

    /** Waits for an element that matches the selector and contains the text, and clicks it. */
    void click(String selector, String text) {
        eventually(() -> assertThat(browser.click(selector, text))
                .as(() -> selector + " with '" + text + "' in: " + browser.text())
                .isTrue());
    }

    void type(String selector, String text) {
        browser.evaluate("document.querySelector(arguments[0]).focus()", selector);
        browser.type(text);
    }

    void screenshot(String name) throws IOException {
        browser.screenshot(
                Files.createDirectories(Path.of("target", "pictures")).resolve(name + ".png"));
    }

    @Override
    public void close() throws IOException {
        try (database;
                payments;
                first;
                second;
                balancer) {
            browser.close();
        }
    }
}
