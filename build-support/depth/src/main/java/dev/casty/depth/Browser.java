package dev.casty.depth;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A headless Chromium, controlled through the DevTools protocol. Needs jackson-core on the class path. */
public final class Browser implements AutoCloseable {
    private static final JsonFactory JSON = new JsonFactory();
    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome", "chrome");

    private final Process process;
    private final Path profile;
    private final WebSocket socket;
    private final Map<Integer, CompletableFuture<Map<String, @Nullable Object>>> responses = new ConcurrentHashMap<>();
    private int lastNumber;

    private Browser(Process process, Path profile, String page) {
        this.process = process;
        this.profile = profile;
        socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create(page), new Listener())
                .join();
    }

    /** Returns the Chromium executable, from the property {@code casty.chromium} or the {@code PATH}. */
    public static Optional<String> installed() {
        var named = System.getProperty("casty.chromium");
        return named != null
                ? Optional.of(named)
                : Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                        .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name)))
                        .filter(Files::isExecutable)
                        .map(Path::toString)
                        .findFirst();
    }

    /** Starts a browser with a profile directory that is deleted on close. */
    public static Browser start(Path profile) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                installed().orElseThrow(),
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "about:blank"));
        if (System.getProperty("user.name").equals("root")) {
            command.add(1, "--no-sandbox"); // required when running as root
        }
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(profile.resolve("log").toFile())
                .start();
        try {
            return new Browser(process, profile, pageOf(portOf(process, profile.resolve("DevToolsActivePort"))));
        } catch (IOException | InterruptedException | RuntimeException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private static String portOf(Process process, Path file) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (System.nanoTime() < end && process.isAlive()) {
            if (Files.exists(file) && !Files.readAllLines(file).isEmpty()) {
                return Files.readAllLines(file).getFirst();
            }
            Thread.sleep(50);
        }
        throw new IOException("Chromium did not start: " + Files.readString(file.resolveSibling("log")));
    }

    private static String pageOf(String port) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/list"))
                .build();
        var pages = HttpClient.newHttpClient()
                .send(request, BodyHandlers.ofString())
                .body();
        return ((List<?>) Objects.requireNonNull(read(pages)))
                .stream()
                        .map(Map.class::cast)
                        .filter(each -> "page".equals(each.get("type")))
                        .map(each -> String.valueOf(each.get("webSocketDebuggerUrl")))
                        .findFirst()
                        .orElseThrow();
    }

    /** Reassembles fragmented responses. */
    private final class Listener implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                var response = object(read(text.toString()));
                text.setLength(0);
                if (response.get("id") instanceof Long number) {
                    Objects.requireNonNull(responses.remove(number.intValue())).complete(response);
                }
            }
            from.request(1);
            return null;
        }
    }

    /** Sends a command and waits for its result. */
    public synchronized Map<String, @Nullable Object> send(String method, Map<String, ?> parameters) {
        int number = ++lastNumber;
        var response = new CompletableFuture<Map<String, @Nullable Object>>();
        responses.put(number, response);
        socket.sendText(write(Map.of("id", number, "method", method, "params", parameters)), true)
                .join();
        var found = response.orTimeout(30, TimeUnit.SECONDS).join();
        if (found.get("error") != null) {
            throw new IllegalStateException(method + ": " + found.get("error"));
        }
        return object(found.get("result"));
    }

    public void open(URI address) {
        send("Page.navigate", Map.of("url", address.toString()));
    }

    /** Sets the viewport size and the color scheme. */
    public void setViewport(int width, int height, boolean dark) {
        send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
        send(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
    }

    /** Evaluates a JavaScript expression that yields a string, number or boolean. */
    public @Nullable Object evaluate(String expression) {
        var response = send("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true));
        if (response.get("exceptionDetails") != null) {
            throw new IllegalStateException(expression + ": " + response.get("exceptionDetails"));
        }
        return object(response.get("result")).get("value");
    }

    /** Returns the visible text of the page. */
    public String text() {
        return String.valueOf(evaluate("document.querySelector('main')?.innerText ?? ''"));
    }

    /** Clicks the first link that contains the text, or returns false if there is none. */
    public boolean click(String text) {
        var link = "[...document.querySelectorAll('a[href]')].find(each => each.textContent.includes(%s))"
                .formatted(write(text));
        return Boolean.TRUE.equals(evaluate("(link => (link?.click(), link !== undefined))(" + link + ")"));
    }

    public void press(String key) {
        var text = key.length() == 1 ? Map.of("text", key) : key.equals("Enter") ? Map.of("text", "\r") : Map.of();
        var down = new LinkedHashMap<String, Object>(Map.of("type", "keyDown", "key", key));
        text.forEach((name, value) -> down.put(String.valueOf(name), value));
        send("Input.dispatchKeyEvent", down);
        send("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key));
    }

    public void type(String text) {
        send("Input.insertText", Map.of("text", text));
    }

    /** Saves a screenshot as PNG or WebP, depending on the file's extension. */
    public void screenshot(Path file) throws IOException {
        var picture = send(
                "Page.captureScreenshot",
                file.toString().endsWith(".webp") ? Map.of("format", "webp", "quality", 80) : Map.of("format", "png"));
        Files.write(file, Base64.getDecoder().decode(String.valueOf(picture.get("data"))));
    }

    @Override
    public void close() throws IOException {
        socket.abort();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
        try (var files = Files.walk(profile)) {
            for (var each : files.sorted((one, other) -> other.compareTo(one)).toList()) {
                Files.deleteIfExists(each);
            }
        }
    }

    // ---- JSON

    private static String write(@Nullable Object value) {
        return switch (value) {
            case String text -> '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
            case List<?> list -> list.stream().map(Browser::write).collect(Collectors.joining(",", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(each -> write(each.getKey()) + ":" + write(each.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
            case null, default -> String.valueOf(value);
        };
    }

    @SuppressWarnings("unchecked") // read() creates maps of this type
    private static Map<String, @Nullable Object> object(@Nullable Object value) {
        return (Map<String, @Nullable Object>) Objects.requireNonNull(value);
    }

    /** Parses JSON into maps, lists, strings, longs, doubles and booleans. */
    public static @Nullable Object read(String text) {
        try (var in = JSON.createParser(text)) {
            in.nextToken();
            return read(in);
        } catch (IOException e) {
            throw new IllegalArgumentException(text, e);
        }
    }

    private static @Nullable Object read(JsonParser in) throws IOException {
        return switch (in.currentToken()) {
            case START_OBJECT -> {
                var object = new LinkedHashMap<String, @Nullable Object>();
                while (in.nextToken() != JsonToken.END_OBJECT) {
                    var name = in.currentName();
                    in.nextToken();
                    object.put(name, read(in));
                }
                yield object;
            }
            case START_ARRAY -> {
                var all = new ArrayList<@Nullable Object>();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    all.add(read(in));
                }
                yield all;
            }
            case VALUE_NULL -> null;
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NUMBER_INT -> in.getLongValue();
            case VALUE_NUMBER_FLOAT -> in.getDoubleValue();
            default -> in.getText();
        };
    }
}
