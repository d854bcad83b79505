package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Somebody who looks at dashboards in a real browser, the same one for all tests. They are skipped where there is no Chromium, or with
 * {@code -Dcasty.browser=none}; with {@code -Dcasty.browser=required} they fail.
 */
final class Visitor implements BeforeAllCallback, BeforeEachCallback {
    private static final String MISSING =
            "there is no chromium on the PATH: \"apt-get install chromium\" brings it on Debian";
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Path PICTURES = Path.of("target", "pictures");

    private @Nullable Browser browser;

    @Override
    public void beforeAll(ExtensionContext context) {
        var wanted = System.getProperty("casty.browser", "");
        if (wanted.equals("required")) {
            assertThat(Browser.installed()).as(MISSING).isPresent();
        } else if (wanted.equals("none") || Browser.installed().isEmpty()) {
            var why = wanted.equals("none") ? "no browser is wanted" : MISSING;
            System.out.println(context.getDisplayName() + " is skipped: " + why);
            abort(why);
        }
        browser = context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(Browser.class, any -> start(), Browser.class);
    }

    private static Browser start() {
        try {
            return Browser.start(Files.createTempDirectory("casty-page"));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        browser.look(1280, 900, false);
    }

    Browser browser() {
        return browser;
    }

    /** Loads the page anew, at a view. */
    void visit(Dashboard dashboard, String view) {
        browser.open(URI.create("about:blank"));
        browser.open(URI.create(dashboard.address() + "#/" + view));
        await().atMost(PATIENCE).until(() -> browser.text().length() > 20);
    }

    /** Waits until the page says all of this. */
    void reads(String... parts) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(browser.text()).contains(parts));
    }

    /** Follows the first link that has this text, as soon as there is one. */
    void clicks(String text) {
        await().atMost(PATIENCE).alias("a link with " + text).until(() -> browser.click(text));
    }

    /** How many elements of the page are such. */
    long counts(String selector) {
        return (Long) browser.evaluate("document.querySelectorAll('" + selector + "').length");
    }

    /** Where the link at the top of a view leads. */
    String linkToJson() {
        return (String)
                browser.evaluate("[...document.querySelectorAll('.head a')].find(each => each.text === 'JSON').href");
    }

    boolean hasToScrollSideways() {
        return browser.evaluate("document.documentElement.scrollWidth > innerWidth")
                .equals(true);
    }

    /** Keeps what there is to see in {@code target/pictures}, for whoever changes the page. */
    void takesPicture(String name) throws IOException {
        browser.picture(Files.createDirectories(PICTURES).resolve(name + ".png"));
    }
}
