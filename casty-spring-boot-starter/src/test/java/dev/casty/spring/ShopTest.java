package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Tests an application with all of the starter's features over HTTP. */
@ExtendWith(OutputCaptureExtension.class)
@SpringBootTest(
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "casty.name=shop",
            "casty.require-provided=true",
            "casty.dashboard.enabled=true",
            "casty.repair.enabled=true",
            "casty.repair.tokens.ada=" + ShopTest.TOKEN,
            "server.servlet.context-path=/store",
            "management.endpoints.web.exposure.include=health,casty,castyrepair,metrics",
            "management.endpoint.health.show-details=always"
        })
class ShopTest {
    static final String TOKEN = "the-token-of-ada-lovelace";

    private final HttpClient client = HttpClient.newHttpClient();

    @LocalServerPort
    private int port;

    @Autowired
    private ActorSystem system;

    private HttpResponse<String> call(String method, String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/store" + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return client.send(request, BodyHandlers.ofString());
    }

    @Test
    void anActorGetsItsBeansInjected() throws Exception {
        assertThat(system.name()).isEqualTo("shop");
        assertThat(call("POST", "/pay/ada/500").body()).isEqualTo("ada paid 500");
    }

    @Test
    void aDeclaredStatusIsReturnedToTheClient() throws Exception {
        var answer = call("POST", "/pay/ada/5000");
        assertThat(answer.statusCode()).isEqualTo(402);
        assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(answer.body()).contains("the limit is 1000");
    }

    @Test
    void anInternalErrorRevealsNothingAboutTheActor() throws Exception {
        var answer = call("POST", "/pay/ada/-1");
        assertThat(answer.statusCode()).isEqualTo(500);
        assertThat(answer.body()).contains("This has failed").doesNotContain("secret", "ada paid");
    }

    @Test
    void theControllersOwnStatusTakesPrecedence() throws Exception {
        assertThat(call("POST", "/own-status").statusCode()).isEqualTo(400);
    }

    @Test
    void aRequestForAStoppedActorIsSafeToRetry() throws Exception {
        var answer = call("POST", "/stopped");
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).contains("\"outcome\":\"not done\"");
        assertThat(answer.headers().firstValue("Retry-After")).hasValue("1");
    }

    @Test
    void aRequestThatMayHaveBeenProcessedHasAnUnknownOutcome() throws Exception {
        var answer = call("POST", "/stopped-after-stashing");
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).contains("\"outcome\":\"unknown\"");
        assertThat(answer.headers().firstValue("Retry-After")).isEmpty();
    }

    @Test
    void startupLogsTheSystemTheJournalAndTheDashboard(CapturedOutput log) {
        assertThat(log.getAll())
                .containsOnlyOnce("Casty started: local system 'shop'; journal: none; dashboard: http://localhost:"
                        + port + "/store/casty/");
    }

    @Test
    void healthAndReadinessIncludeTheSystem() throws Exception {
        assertThat(call("GET", "/actuator/health").body()).contains("\"casty\"");
        var readiness = call("GET", "/actuator/health/readiness");
        assertThat(readiness.statusCode()).isEqualTo(200);
        assertThat(readiness.body()).contains("casty", "readinessState");
    }

    @Test
    void actorMetersAreExported() throws Exception {
        assertThat(call("GET", "/actuator/metrics").body()).contains("casty.workers");
    }

    @Test
    void theEndpointSummarizesTheSystem() throws Exception {
        call("POST", "/pay/bob/1");
        assertThat(call("GET", "/actuator/casty").body()).contains("\"name\":\"shop\"", "Till");
    }

    @Test
    void theDashboardIsAtTheApplicationsPortBelowItsContextPath() throws Exception {
        var moved = call("GET", "/casty");
        assertThat(moved.uri().resolve(moved.headers().firstValue("Location").orElseThrow()))
                .hasPath("/store/casty/");
        assertThat(call("GET", "/casty/").body()).contains("<title>Casty</title>");
        assertThat(call("HEAD", "/casty/").statusCode()).isEqualTo(200);
        assertThat(call("GET", "/casty/preact.js").statusCode()).isEqualTo(200);
        assertThat(call("GET", "/casty/api/actors?text=nobody").body()).contains("\"found\":0");
    }

    /** Returns the status and the body. */
    private String post(String path, String fields, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/store" + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(("{'confirm':true," + fields + "}").replace('\'', '"')));
        var response = client.send(
                (headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    @ParameterizedTest
    @CsvSource({"/casty/api/repair, actor, /kim, kim", "/actuator/castyrepair, filter, actor=/lee, lee"})
    void aRepairNeedsAnOperatorAndTheSameOrigin(
            String path, String field, String value, String customer, CapturedOutput log) throws Exception {
        call("POST", "/pay/" + customer + "/1");
        var restart = "'action':'restart','" + field + "':'" + value + "'";

        assertThat(post(path, restart)).startsWith("403 repairs require");
        assertThat(post(path, restart, "X-Casty-Token", TOKEN, "Origin", "https://other.example"))
                .startsWith("403");
        assertThat(call("GET", "/casty/api/repairs").body()).doesNotContain(customer);

        assertThat(post(path, restart, "X-Casty-Token", TOKEN)).startsWith("20");
        assertThat(call("GET", "/casty/api/repairs").body()).contains(customer);
        assertThat(log.getAll()).containsPattern("requested by \"ada\".*/" + customer);
    }

    @Test
    void theRepairEndpointListsEffectsAndJobsAndRejectsAMisspelledCondition() throws Exception {
        var path = "/actuator/castyrepair";
        var resend = "'action':'resend','token':'" + TOKEN + "','filter':'status=dead-letter";
        var job = post(path, resend + "'").replaceFirst(".*\"job\":\"(\\w+).*", "$1");

        assertThat(call("GET", path + "/" + job).body()).contains("\"operator\":\"ada\"");
        assertThat(call("GET", path).body()).startsWith("{\"found\":0");
        assertThat(call("GET", path + "?filter=status=lost").body()).contains("status must be one of");
        assertThat(post(path, resend + "&actr=/kim'")).startsWith("400 resend has no parameter 'actr'");
    }
}
