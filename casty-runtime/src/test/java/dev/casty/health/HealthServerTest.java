package dev.casty.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the responses to readiness and liveness probes. */
class HealthServerTest {
    private final ActorSystem system = ActorSystem.create();
    private final HealthServer server = HealthServer.start(system, 0);
    private final HttpClient client = HttpClient.newHttpClient();

    @AfterEach
    void close() {
        server.close();
        system.close();
        client.close();
    }

    private String answer(String method, String path) throws IOException, InterruptedException {
        var at = server.address();
        var uri = URI.create("http://" + at.getAddress().getHostAddress() + ":" + at.getPort() + path);
        var request = HttpRequest.newBuilder(uri)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        var response = client.send(request, HttpResponse.BodyHandlers.ofString());
        return (response.statusCode() + " " + response.body()).strip();
    }

    @Test
    void aRunningSystemIsReadyAndLive() throws Exception {
        assertThat(answer("GET", "/ready")).isEqualTo("200 ok");
        assertThat(answer("GET", "/live")).isEqualTo("200 ok");
        assertThat(answer("HEAD", "/live")).isEqualTo("200");
    }

    @Test
    void aClosedSystemReportsWhyItIsUnavailable() throws Exception {
        system.close();
        assertThat(answer("GET", "/ready")).startsWith("503 since ").contains("closed");
        assertThat(answer("GET", "/live")).startsWith("503 since ");
    }

    @Test
    void theServerBindsToLoopbackByDefault() {
        assertThat(server.address().getAddress().isLoopbackAddress()).isTrue();
    }

    @Test
    void otherPagesMayBeAdded() throws Exception {
        server.page("/metrics", "text/plain", () -> "casty_actors 1");
        assertThat(answer("GET", "/metrics")).isEqualTo("200 casty_actors 1");
        assertThat(answer("POST", "/metrics")).startsWith("405 ");
        assertThat(answer("GET", "/metrics/more")).startsWith("404 ");
        assertThat(answer("GET", "/nothing")).startsWith("404 ");
    }

    @Test
    void aPageThatThrowsReturnsAServerError() throws Exception {
        server.page("/metrics", "text/plain", () -> {
            throw new IllegalStateException("on purpose");
        });
        assertThat(answer("GET", "/metrics")).startsWith("500 ").contains("on purpose");
    }
}
