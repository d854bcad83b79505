package casty.samples.auction;

import static casty.samples.auction.Deployment.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP client for a local port. */
record Client(int port) {
    static final JsonMapper JSON = new JsonMapper();

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    record Response(int status, String body) {
        JsonNode json() {
            assertThat(status).as(body).isEqualTo(200);
            return JSON.readTree(body);
        }
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    Response get(String path) {
        return send(HttpRequest.newBuilder(uri(path)));
    }

    Response send(String method, String path, String idempotencyKey, Object body) {
        return send(HttpRequest.newBuilder(uri(path))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", idempotencyKey)
                .method(method, HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))));
    }

    /** Applies an operator's action to all effects with a status. */
    void repair(String action, String status) {
        var body = JSON.writeValueAsString(Map.of("action", action, "status", status, "confirm", true));
        var response = send(HttpRequest.newBuilder(uri("/casty/api/repair"))
                .header("Content-Type", "application/json")
                .header("X-Casty-Token", Deployment.TOKEN)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
        assertThat(response.status()).as(response.body()).isIn(200, 202);
    }

    /** Reports a failed connection as 502, like a proxy. */
    private static Response send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.timeout(Duration.ofMinutes(1)).build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> new Response(response.statusCode(), response.body()))
                .exceptionally(failure -> new Response(502, failure.toString()))
                .join();
    }

    void open(String auction, String title, int seconds) {
        submit("PUT", "/auctions/" + auction, auction, new Auction.Open("sam", title, seconds))
                .json();
    }

    Response bid(String auction, String idempotencyKey, String bidder, int cents) {
        return submit("POST", "/auctions/" + auction + "/bids", idempotencyKey, new Auction.Bid(bidder, cents));
    }

    void topUp(String user, int cents) {
        submit("POST", "/wallets/" + user + "/top-ups", UUID.randomUUID().toString(), new Wallet.TopUp(cents))
                .json();
    }

    void awaitAvailable(String user, long cents) {
        eventually(
                () -> assertThat(get("/wallets/" + user).json().get("available").asLong())
                        .as(user)
                        .isEqualTo(cents));
    }

    /** Repeats a request while its outcome is unknown, as the page does. */
    private Response submit(String method, String path, String idempotencyKey, Object body) {
        return Deployment.WAIT.until(
                () -> send(method, path, idempotencyKey, body), response -> response.status() < 502);
    }
}
