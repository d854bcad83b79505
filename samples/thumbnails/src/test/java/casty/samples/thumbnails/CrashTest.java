package casty.samples.thumbnails;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Kills and restarts every process of the service in turn, while photos are uploaded. */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class CrashTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int UPLOADS_BETWEEN_CRASHES = 20;

    private final int httpPort = FreePorts.reserve();
    private final List<Node> nodes = new ArrayList<>();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicBoolean isUploading = new AtomicBoolean(true);

    @AfterEach
    void stop() {
        isUploading.set(false);
        nodes.forEach(Node::close);
    }

    @Test
    void everyAcknowledgedUploadHasExactlyOneThumbnail(@TempDir Path folder) throws Exception {
        startNodes(folder);
        var uploader = new FutureTask<>(this::uploadUntilStopped);
        Thread.startVirtualThread(uploader);

        crash(nodes.getLast());
        var progress = watchProgress();
        int watchedFrom = acknowledged.get() + 1;
        for (var node : nodes.subList(0, nodes.size() - 1)) {
            crash(node);
        }
        isUploading.set(false);
        int uploads = uploader.get();

        eventually()
                .untilAsserted(() ->
                        assertThat(new String(get(""), UTF_8)).isEqualTo("0 pending, " + uploads + " rendered\n"));
        for (int i = 0; i < uploads; i++) {
            Photos.assertIsThumbnailOf(i, get("/photos/" + Photos.name(i)));
        }
        var watched =
                IntStream.range(watchedFrom, uploads).mapToObj(Photos::name).toList();
        eventually()
                .untilAsserted(() -> assertThat(progress)
                        .filteredOn(line -> line.startsWith("data: rendered "))
                        .map(line -> line.split(" ", -1)[2])
                        .doesNotHaveDuplicates()
                        .containsAll(watched));
        System.out.println(uploads + " uploads have one thumbnail each");
    }

    /** The client is the last node. */
    private void startNodes(Path folder) throws IOException {
        var mainPorts = List.of(FreePorts.reserve(), FreePorts.reserve(), FreePorts.reserve());
        var seeds = mainPorts.stream().map(port -> "127.0.0.1:" + port).collect(joining(","));
        var environment = Map.of("SEEDS", seeds, "HTTP_PORT", String.valueOf(httpPort));
        for (int port : mainPorts) {
            nodes.add(new Node("main", port, folder, environment));
        }
        nodes.forEach(Node::awaitStart);
        nodes.add(new Node("worker", FreePorts.reserve(), folder, environment));
        nodes.add(new Node("client", FreePorts.reserve(), folder, environment));
        nodes.forEach(Node::awaitStart);
    }

    private void crash(Node node) throws IOException {
        awaitMoreUploads();
        node.killAndRestart();
        awaitMoreUploads();
    }

    private void awaitMoreUploads() {
        int goal = acknowledged.get() + UPLOADS_BETWEEN_CRASHES;
        eventually().until(() -> acknowledged.get() >= goal);
    }

    /** Repeats each upload until it is acknowledged, as a real client would. Returns the number of photos. */
    private int uploadUntilStopped() throws IOException {
        while (isUploading.get()) {
            int number = acknowledged.get();
            var upload = request("/photos/" + Photos.name(number))
                    .PUT(BodyPublishers.ofByteArray(Photos.image(number)))
                    .build();
            eventually()
                    .until(() -> HTTP.send(upload, BodyHandlers.discarding()).statusCode() == 202);
            acknowledged.incrementAndGet();
        }
        return acknowledged.get();
    }

    private List<String> watchProgress() {
        var response = untilSuccess(() -> HTTP.send(request("/progress").build(), BodyHandlers.ofLines()));
        var lines = new CopyOnWriteArrayList<String>();
        // The task swallows the exception with which the stream ends when the test kills the client.
        Thread.startVirtualThread(new FutureTask<>(() -> response.forEach(lines::add), lines));
        return lines;
    }

    private byte[] get(String path) {
        return untilSuccess(() -> HTTP.send(request(path).build(), BodyHandlers.ofByteArray()));
    }

    private static <T> T untilSuccess(Callable<HttpResponse<T>> request) {
        return eventually()
                .until(request, response -> response.statusCode() == 200)
                .body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/albums/holiday" + path));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsInstanceOf(IOException.class);
    }
}
