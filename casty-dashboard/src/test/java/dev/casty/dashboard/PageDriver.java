package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.casty.depth.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.openqa.selenium.Keys;

/**
 * A JUnit extension that drives dashboard pages in one browser shared by all tests. Tests are skipped if Chromium or
 * its driver is missing, which {@code -Dcasty.browser=required} makes a failure, and with {@code -Dcasty.browser=none}.
 */
final class PageDriver implements BeforeAllCallback, BeforeEachCallback {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Path PICTURES = Path.of("target", "pictures");

    private @Nullable Browser browser;

    @Override
    public void beforeAll(ExtensionContext context) {
        var wanted = System.getProperty("casty.browser", "");
        if (wanted.equals("required")) {
            assertThat(Browser.isInstalled()).as(Browser.MISSING).isTrue();
        } else if (wanted.equals("none") || !Browser.isInstalled()) {
            var reason = wanted.equals("none") ? "no browser is wanted" : Browser.MISSING;
            System.out.println(context.getDisplayName() + " is skipped: " + reason);
            abort(reason);
        }
        browser = context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(Browser.class, _ -> Browser.start(), Browser.class);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        browser.setViewport(1280, 900, false);
    }

    Browser browser() {
        return browser;
    }

    /** Reloads the page with the given view. */
    void visit(Dashboard dashboard, String view) {
        browser.open(URI.create("about:blank"));
        browser.open(URI.create(dashboard.address() + "#/" + view));
        await().atMost(TIMEOUT).until(() -> browser.text().length() > 20);
    }

    /** Waits until the page contains all these strings. */
    void awaitText(String... parts) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(browser.text()).contains(parts));
    }

    /** Waits for a link with this text, and clicks it. */
    void click(String text) {
        await().atMost(TIMEOUT).alias("a link with " + text).until(() -> browser.click("a[href]", text));
    }

    /** Waits for a button with exactly this label, and presses it. */
    void pressButton(String label) {
        var button = "[...document.querySelectorAll('main button')].find(each => each.textContent === '" + label + "')";
        await().atMost(TIMEOUT)
                .alias(label)
                .until(() -> browser.evaluate("(found => (found?.click(), !!found))(" + button + ")")
                        .equals(true));
    }

    /** Enters a token in the confirmation dialog, and submits it. */
    void confirm(String token) {
        browser.evaluate("(input => (input.focus(), input.select()))(document.querySelector('dialog[open] input'))");
        browser.type(token, Keys.ENTER);
    }

    /** Counts the elements that match a CSS selector. */
    long count(String selector) {
        return (Long) browser.evaluate("document.querySelectorAll('" + selector + "').length");
    }

    /** Returns the target of the view's JSON link. */
    String linkToJson() {
        return (String)
                browser.evaluate("[...document.querySelectorAll('.head a')].find(each => each.text === 'JSON').href");
    }

    boolean hasToScrollSideways() {
        return browser.evaluate("document.documentElement.scrollWidth > innerWidth")
                .equals(true);
    }

    /** Saves a screenshot in {@code target/pictures} for manual review. */
    void screenshot(String name) throws IOException {
        browser.screenshot(Files.createDirectories(PICTURES).resolve(name + ".png"));
    }
}
