package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the dashboard's HTTP responses and access control. */
class DashboardTest {
    private static final String TOKEN = "correct horse battery";

    private static Shop shop;
    private static Dashboard dashboard;
    private static HttpClient client;

    @BeforeAll
    static void open() {
        shop = new Shop(100);
        dashboard = Dashboard.builder().bind("localhost", 0).start(shop.system);
        client = HttpClient.newHttpClient();
    }

    @AfterAll
    static void close() {
        client.close();
        dashboard.close();
        shop.close();
    }

    private static HttpResponse<String> get(Dashboard from, String path, String... headers)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(from.address().resolve(path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static Map<String, Object> view(String path) {
        try {
            var response = get(dashboard, "/api/" + path);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return Responses.object(response.body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Polls like the page does, because a view lacks an actor's values if that actor hasn't responded within 500 ms. */
    private static Map<String, Object> viewWith(String value, String path) {
        return await().atMost(Duration.ofSeconds(30))
                .ignoreException(AssertionError.class)
                .until(() -> view(path), each -> each.toString().contains(value));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Test
    void allStaticFilesAreServed() throws IOException, InterruptedException {
        var page = get(dashboard, "/");
        assertThat(page.body()).contains("app.js");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .startsWith("default-src 'none'");
        for (var file : List.of("app.js", "style.css", "icon.svg", "preact.js")) {
            assertThat(get(dashboard, "/" + file).statusCode()).as(file).isEqualTo(200);
        }
        assertThat(get(dashboard, "/preact.js").body()).contains("as render");
        for (var other : List.of("/nothing.js", "/../view/Views.class", "/%2e%2e/%2e%2e/secret.js", "/api/nothing")) {
            assertThat(get(dashboard, other).statusCode()).as(other).isEqualTo(404);
        }
    }

    @Test
    void theOverviewCountsTheActors() {
        assertThat(view("overview")).containsEntry("name", "shop").containsEntry("ready", true);
        assertThat((Long) view("overview").get("actors")).isGreaterThanOrEqualTo(102);
    }

    @Test
    void actorsAreSearchedAndCounted() {
        var page = view("actors?text=WORKER-9&limit=3");
        assertThat(page).containsEntry("found", 11L);
        assertThat((List<?>) page.get("actors")).hasSize(3);
    }

    @Test
    void anActorShowsItsStateAndItsHistory() {
        var cart = viewWith("paper", "actor?path=" + encode("/cart-grace"));
        assertThat(String.valueOf(cart.get("state"))).contains("lines", "paper={pieces=500, price=0.02}");
        assertThat((List<?>) viewWith("paper", "history?path=" + encode("/cart-grace"))
                        .get("steps"))
                .hasSize(1);
    }

    @Test
    void sensitiveValuesAreNeverShown() {
        assertThat(String.valueOf(
                        viewWith("ink", "actor?path=" + encode("/cart-ada")).get("state")))
                .contains("ink", "card", "$hidden")
                .doesNotContain("4111");
        assertThat(String.valueOf(viewWith("ink", "history?path=" + encode("/cart-ada"))))
                .contains("ink", "card", "$hidden")
                .doesNotContain("4111");
    }

    @Test
    void pendingRemindersAndDeliveriesAreShown() {
        shop.cart("edsger").ask(new Cart.Add("pen", 1, BigDecimal.ONE));
        shop.cart("edsger").ask(new Cart.Pay(" "));
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(String.valueOf(
                                view("history?path=" + encode("/cart-edsger")).get("pending")))
                        .contains(
                                "name=expiry",
                                "Cart.Expire",
                                "refused=[{",
                                "receiver=/till",
                                "no bank knows this card"));
    }

    @Test
    void aFailureIsInTheHistoryOfEvents() {
        shop.poison("linus");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(String.valueOf(view("events?path=" + encode("/cart-linus"))))
                        .contains("can't add 0 pieces", "Cart.Add", "Cart.add(Cart.java"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> String.valueOf(view("overview").get("failures")).contains("Cart=1"));
    }

    @Test
    void aDeadlockIsOneFinding() {
        shop.deadlock(Duration.ofSeconds(30));
        await().atMost(Duration.ofSeconds(25))
                .untilAsserted(() -> assertThat((List<?>) view("overview").get("findings"))
                        .extracting(String::valueOf)
                        .filteredOn(each -> each.contains("wait for each other"))
                        .singleElement(STRING)
                        .contains("/billing", "/stock", "/shipping"));
    }

    @Test
    void invalidRequestsAreRejectedWithAReason() throws IOException, InterruptedException {
        assertThat(get(dashboard, "/api/actors?from=many").body()).contains("from must be a number, but was 'many'");
        assertThat(get(dashboard, "/api/actors?from=20000").body()).contains("the first 10000 actors");
        assertThat(get(dashboard, "/api/actor?path=/nobody").statusCode()).isEqualTo(404);
        assertThat(get(dashboard, "/api/actor?path=").body()).contains("path must not be empty");
        var change = HttpRequest.newBuilder(dashboard.address())
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        assertThat(client.send(change, BodyHandlers.ofString()).statusCode()).isEqualTo(405);
    }

    @Test
    void onlyRequestsWithTheTokenAreServed() throws IOException, InterruptedException {
        try (var closed = Dashboard.builder().bind("127.0.0.1", 0).token(TOKEN).start(shop.system)) {
            assertThat(get(closed, "/").statusCode()).isEqualTo(401);
            assertThat(get(closed, "/", "Authorization", "Bearer " + TOKEN + "?")
                            .statusCode())
                    .isEqualTo(401);
            assertThat(get(closed, "/", "Authorization", "Bearer " + TOKEN).statusCode())
                    .isEqualTo(200);
            // ops:correct horse battery, as browsers send it
            assertThat(get(closed, "/", "Authorization", "Basic b3BzOmNvcnJlY3QgaG9yc2UgYmF0dGVyeQ==")
                            .statusCode())
                    .isEqualTo(200);
        }
        assertThatThrownBy(() -> Dashboard.builder().token("secret"))
                .hasMessage("token must have at least 16 characters, but has 6");
    }

    @Test
    @SuppressWarnings("NullAway")
    void aMissingTokenPointsToItsEnvironmentVariable() {
        assertThatThrownBy(() -> Dashboard.builder().token(null)).hasMessageContaining("environment variable");
        assertThatThrownBy(() -> Dashboard.builder().operator("ada", null))
                .hasMessageContaining("environment variable");
    }

    @Test
    void aReadTokenThatPermitsRepairsIsReported() {
        var builder = Dashboard.builder().bind("localhost", 0).token(TOKEN).operator("ada", TOKEN);

        try (var log = new CapturedLog()) {
            builder.start(shop.system).close();

            assertThat(log.messages())
                    .anyMatch(each -> each.contains("every reader may make repairs"))
                    .noneMatch(each -> each.contains(TOKEN));
        }
    }

    @Test
    void aPublicAddressRequiresTlsAndAToken() {
        assertThatThrownBy(() ->
                        Dashboard.builder().bind("0.0.0.0", 0).token(TOKEN).start(shop.system))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("tls(certificate, key)");
    }

    @Test
    void aPortInUseIsNamedInTheError() {
        int port = dashboard.address().getPort();
        assertThatThrownBy(() -> Dashboard.builder().bind("localhost", port).start(shop.system))
                .hasMessageContaining("port " + port + " is in use");
    }

    @Test
    void twoDashboardsWithoutAPortFindDifferentPorts() {
        try (var one = Dashboard.start(shop.system);
                var other = Dashboard.start(shop.system)) {
            assertThat(one.address().getPort())
                    .isBetween(7070, 7169)
                    .isNotEqualTo(other.address().getPort());
        }
    }

    @Test
    void aForeignHostHeaderIsRejected() throws IOException, InterruptedException {
        // HttpClient sets the Host header itself, so the foreign name needs a raw socket.
        var address = dashboard.address();
        var byAddress = URI.create("http://127.0.0.1:" + address.getPort() + "/");
        assertThat(client.send(HttpRequest.newBuilder(byAddress).build(), BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(200);
        assertThat(raw(address.getPort(), "GET / HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 403");
    }

    private static String raw(int port, String request) throws IOException {
        try (var socket = new Socket("localhost", port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void headIsServedAndOtherMethodsAreToldWhatIsAllowed() throws IOException {
        var rest = " / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
        int port = dashboard.address().getPort();
        assertThat(raw(port, "HEAD" + rest)).contains("200 OK", "text/html").endsWith("\r\n\r\n");
        assertThat(raw(port, "DELETE" + rest)).contains("405", "Allow: GET, HEAD");
    }

    @Test
    void aTokenMayHaveATrailingNewlineAndAnyCharacters() throws IOException {
        var token = "zwölf Boxkämpfer für 5 €";
        try (var closed =
                Dashboard.builder().bind("localhost", 0).token(token + "\n").start(shop.system)) {
            var basic = Base64.getEncoder().encodeToString(("ops:" + token).getBytes(StandardCharsets.UTF_8));
            for (var credentials : List.of("Bearer " + token, "Basic " + basic)) {
                var request = "GET / HTTP/1.1\r\nAuthorization: " + credentials + "\r\nConnection: close\r\n\r\n";
                assertThat(raw(closed.address().getPort(), request)).startsWith("HTTP/1.1 200");
            }
        }
    }

    @Test
    @Slow
    void aMessageFromAHookIsAttributedToItsActor() {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            shop.system.actor(GreeterRef.spec());
            assertThat(String.valueOf(view("flow"))).contains("from=Greeter, to=Worker");
        });
    }
}
