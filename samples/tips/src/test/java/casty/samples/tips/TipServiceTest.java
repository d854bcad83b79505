package casty.samples.tips;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

class TipServiceTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static ConfigurableApplicationContext service;

    @BeforeAll
    static void start(@TempDir Path journal) {
        service = SpringApplication.run(
                TipService.class, "--server.port=0", "--casty.journal=" + journal, "--casty.ask-timeout=1m");
    }

    @AfterAll
    static void stop() {
        service.close();
    }

    private static CompletableFuture<HttpResponse<String>> send(String method, String path, String requestId) {
        var port = service.getEnvironment().getProperty("local.server.port");
        return HTTP.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/users/" + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .header("Idempotency-Key", requestId)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static int status(String method, String path) {
        return send(method, path, "unused").join().statusCode();
    }

    private static long balance(String user) {
        return Long.parseLong(send("GET", user + "/balance", "unused").join().body());
    }

    @Test
    void aTipAndItsFeeArePaidOnceOrNotAtAll() {
        long fees = balance("platform");
        send("POST", "ada/deposits?cents=200", "deposit").join();

        assertThat(send("POST", "ada/tips?to=bob&cents=100", "a").join().body()).isEqualTo("95");
        assertThat(send("POST", "ada/tips?to=bob&cents=100", "a").join().body()).isEqualTo("95");
        assertThat(send("POST", "ada/tips?to=bob&cents=91", "b").join().statusCode())
                .isEqualTo(409);

        assertThat(Stream.of("ada", "bob", "platform").map(TipServiceTest::balance))
                .containsExactly(95L, 100L, fees + 5);
    }

    @Test
    void aBlankKeyIsRejected() {
        assertThat(send("POST", "eve/deposits?cents=1", "").join().statusCode()).isEqualTo(400);
    }

    @Test
    void aDepositIsNotMistakenForAnotherUsersTip() {
        send("POST", "eve/deposits?cents=200", "deposit").join();
        send("POST", "eve/tips?to=fay&cents=10", "8").join();

        assertThat(send("POST", "fay/deposits?cents=10", "eve/8").join().body()).isEqualTo("20");
    }

    @Test
    void aRetriedTipByEmailKeepsItsAuthorAfterTheAddressHasChangedHands() {
        var tip = "gus/tips-by-email?address=poet@example.com&cents=50";
        send("POST", "gus/deposits?cents=200", "deposit").join();
        assertThat(status("PUT", "hal/email?address=poet@example.com")).isEqualTo(200);
        assertThat(send("POST", tip, "a").join().body()).isEqualTo("145");

        assertThat(status("PUT", "hal/email?address=hal@example.com")).isEqualTo(200);
        assertThat(send("POST", tip, "b").join().statusCode()).isEqualTo(409);
        assertThat(status("PUT", "ivy/email?address=poet@example.com")).isEqualTo(200);

        assertThat(send("POST", tip, "a").join().body()).isEqualTo("145");
        assertThat(Stream.of("gus", "hal", "ivy").map(TipServiceTest::balance)).containsExactly(145L, 50L, 0L);
        assertThat(send("POST", tip, "c").join().body()).isEqualTo("90");
        assertThat(balance("ivy")).isEqualTo(50);
    }

    @Test
    void anAddressHasOneOwnerUntilItIsChangedOrErased() {
        var race = IntStream.range(0, 8)
                .mapToObj(each -> send("PUT", "racer" + each + "/email?address=race@example.com", "unused"))
                .toList();
        assertThat(race.stream().map(each -> each.join().statusCode()))
                .containsOnly(200, 409)
                .containsOnlyOnce(200);

        assertThat(status("PUT", "cy/email?address=a@example.com")).isEqualTo(200);
        assertThat(status("PUT", "di/email?address=A@example.com")).isEqualTo(409);
        assertThat(status("PUT", "cy/email?address=b@example.com")).isEqualTo(200);
        assertThat(status("PUT", "di/email?address=a@example.com")).isEqualTo(200);
        assertThat(status("PUT", "di/email?address=b@example.com")).isEqualTo(409);
        assertThat(status("DELETE", "cy/email")).isEqualTo(200);
        assertThat(status("PUT", "di/email?address=b@example.com")).isEqualTo(200);
    }
}
