package dev.casty.depth;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/** A headless Chromium, driven by Selenium. A module that uses it must depend on {@code selenium-chrome-driver}. */
public final class Browser implements AutoCloseable {
    public static final String MISSING = "chromium and chromedriver must be on the PATH."
            + " On Debian, run: apt-get install chromium chromium-driver";

    private final ChromeDriver driver;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    public static boolean isInstalled() {
        return chromium().isPresent() && onPath("chromedriver").isPresent();
    }

    private static Optional<File> chromium() {
        return onPath("chromium", "chromium-browser", "google-chrome", "chrome");
    }

    private static Optional<File> onPath(String... names) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> Stream.of(names).map(name -> new File(folder, name)))
                .filter(File::canExecute)
                .findFirst();
    }

    /** Starts a browser with an empty profile. It can reach only this machine. */
    public static Browser start() {
        if (!isInstalled()) {
            throw new IllegalStateException(MISSING);
        }
        var options = new ChromeOptions()
                .setBinary(chromium().orElseThrow())
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
                        "--hide-scrollbars");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // Chromium doesn't start as root without it
        }
        // Without the driver's path, Selenium would run its Manager, which downloads programs and sends statistics.
        var service = new ChromeDriverService.Builder()
                .usingDriverExecutable(onPath("chromedriver").orElseThrow())
                .build();
        return new Browser(new ChromeDriver(service, options));
    }

    public void open(URI address) {
        driver.get(address.toString());
    }

    /** Sets the viewport size and the color scheme. */
    public void setViewport(int width, int height, boolean dark) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
    }

    /** Evaluates a JavaScript expression, in which {@code arguments} holds the other parameters. */
    public @Nullable Object evaluate(String expression, Object... arguments) {
        return driver.executeScript("return (" + expression + ")", arguments);
    }

    /** Returns the visible text of the page. */
    public String text() {
        return String.valueOf(evaluate("document.querySelector('main')?.innerText ?? ''"));
    }

    /**
     * Clicks the first element that matches the selector and contains the text, or returns false if there is none. One
     * script finds and clicks the element, because a live page may replace it between two commands.
     */
    public boolean click(String selector, String text) {
        return Boolean.TRUE.equals(evaluate("""
            (found => (found?.click(), !!found))(
                [...document.querySelectorAll(arguments[0])].find(each => each.textContent.includes(arguments[1])))\
            """, selector, text));
    }

    /** Sends text, or special keys such as {@code Keys.ENTER}, to the element that has the focus. */
    public void type(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Saves a screenshot as PNG or WebP, depending on the file's extension. */
    public void screenshot(Path file) throws IOException {
        var picture = driver.executeCdpCommand(
                "Page.captureScreenshot",
                file.toString().endsWith(".webp") ? Map.of("format", "webp", "quality", 80) : Map.of("format", "png"));
        Files.write(file, Base64.getDecoder().decode(String.valueOf(picture.get("data"))));
    }

    @Override
    public void close() {
        driver.quit();
    }
}
