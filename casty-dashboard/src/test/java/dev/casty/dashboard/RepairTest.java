package dev.casty.dashboard;

import static dev.casty.dashboard.Payments.TIMEOUT;
import static dev.casty.dashboard.Payments.TOKEN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.lang.ref.Reference;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests repairs over HTTP: their effect, their refusal and their audit log. */
@Slow
class RepairTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final String DROP_ALL = "{'action':'drop','status':'dead-letter','confirm':true}";

    private final Payments payments = new Payments();
    private final CapturedLog audit = new CapturedLog(Level.INFO, "dev.casty.audit");

    @BeforeEach
    void createDeadLetters() {
        payments.placeFailing(new IllegalArgumentException("unknown card"), "bob", "eve");
    }

    @AfterEach
    void close() {
        audit.close();
        payments.close();
    }

    /** Returns the status and the body. */
    private static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = CLIENT.send(request.build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().replace('"', '\'');
    }

    private static HttpRequest.Builder post(Dashboard dashboard, String body) {
        return HttpRequest.newBuilder(dashboard.address().resolve("api/repair"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private HttpRequest.Builder asOperator(String body) {
        return post(payments.dashboard, body).header("Authorization", "Bearer " + TOKEN);
    }

    private String get(String view) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(payments.dashboard.address().resolve("api/" + view)));
    }

    private void repair(String action, String actor) throws IOException, InterruptedException {
        assertThat(send(asOperator("{'action':'" + action + "','actor':'" + actor + "','confirm':true}")))
                .startsWith("20");
        await().atMost(TIMEOUT).until(() -> !get("repairs").contains("'running'"));
    }

    private List<String> auditLines() {
        return audit.messages().stream().map(each -> each.replace('"', '\'')).toList();
    }

    private void assertNothingWasRepaired() {
        assertThat(payments.failedEffects()).isEqualTo(2);
        assertThat(auditLines()).noneMatch(each -> each.contains("requested by"));
    }

    @Test
    void aResendAffectsOnlyWhatMatchesAndIsLoggedWithItsOperator() throws Exception {
        repair("resend", "/order-bob");

        await().atMost(TIMEOUT).until(() -> payments.charged.equals(List.of("bob")));
        assertThat(get("effects?status=dead-letter"))
                .contains("'found':1", "/order-eve", "unknown card", "'actions':['resend','drop']");
        assertThat(auditLines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .endsWith("requested by 'ada': {'action':'resend','actor':'/order-bob'}"),
                        line -> assertThat(line).contains("by 'ada' ended: {'state':'completed','repaired':1"));
    }

    @Test
    void remindersAreFiredAndCanceled() throws Exception {
        repair("cancel", "/order-eve");
        repair("fire", "/order-bob");

        await().atMost(TIMEOUT).until(() -> payments.expired.equals(List.of("bob")));
        assertThat(get("effects?actor=/order-eve&kind=reminder")).contains("'found':0");
    }

    @Test
    void aRepairOfOneEffectIsIncompleteIfThatEffectIsGone() throws Exception {
        send(asOperator("{'action':'resend','actor':'/order-bob','id':'gone','confirm':true}"));

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("repairs")).contains("'incomplete'", "nothing matched"));
    }

    @Test
    void anErasureSaysIfNothingIsStoredUnderTheName() throws Exception {
        send(asOperator("{'action':'erase','actor':'parcel-typo','confirm':true}"));

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(get("repairs")).contains("nothing is stored"));
    }

    @Test
    void aRestartRunsTheStartHookAgain() throws Exception {
        repair("restart", "/order-bob");

        await().atMost(TIMEOUT).until(() -> payments.activations.get() == 3);
    }

    @Test
    void aPassivatedActorIsFoundAndShownWithoutBeingActivated() throws Exception {
        var order = payments.passivatedDraft("kim");

        assertThat(get("actors?text=KIM")).contains("'stored':{'actors':[{'path':'/order-kim'");
        assertThat(get("state?path=/order-kim")).contains("'inMemory':false", "'value':'kim'");
        assertThat(get("history?path=/order-kim")).contains("expiry");
        assertThat(payments.activations).hasValue(3);
        Reference.reachabilityFence(order);
    }

    @Test
    void repairsAreDisabledByDefaultEvenWithTheDashboardsToken() throws Exception {
        try (var readOnly =
                Dashboard.builder().bind("localhost", 0).token(TOKEN).start(payments.system)) {
            assertThat(send(post(readOnly, DROP_ALL).header("Authorization", "Bearer " + TOKEN)))
                    .startsWith("403 repairs are disabled");
        }
        assertNothingWasRepaired();
    }

    @Test
    void aRepairNeedsAnOperatorsToken() throws Exception {
        var readers = "the token of all readers";
        try (var both = Dashboard.builder()
                .bind("localhost", 0)
                .token(readers)
                .operator("ada", TOKEN)
                .start(payments.system)) {
            assertThat(send(post(both, DROP_ALL))).startsWith("401");
            assertThat(send(post(both, DROP_ALL).header("X-Casty-Token", readers)))
                    .startsWith("403");
            assertThat(send(HttpRequest.newBuilder(both.address().resolve("api/session"))
                            .header("X-Casty-Token", TOKEN)))
                    .contains("'operator':'ada'");
        }
        assertThat(send(post(payments.dashboard, DROP_ALL)))
                .startsWith("403 repairs require an operator's credentials");
        assertThat(send(post(payments.dashboard, DROP_ALL).header("X-Casty-Token", TOKEN + "?")))
                .startsWith("403");
        assertNothingWasRepaired();
        assertThat(auditLines()).hasSize(4).allMatch(each -> each.startsWith("Refused") && !each.contains("token of"));
        assertThat(auditLines().get(2)).doesNotContain("the token that was sent");
        assertThat(auditLines().get(3)).contains("the token that was sent");
    }

    @Test
    void aCrossSiteRequestIsRefusedDespiteItsCredentials() throws Exception {
        var own = "http://" + payments.dashboard.address().getAuthority();
        for (var origin : List.of("https://other.example", "null", "http://localhost", own + ".example")) {
            assertThat(send(asOperator(DROP_ALL).header("Origin", origin))).contains("403", "another origin");
        }
        for (var site : List.of("cross-site", "same-site")) {
            assertThat(send(asOperator(DROP_ALL).header("Sec-Fetch-Site", site)))
                    .contains("403", "another origin");
        }
        assertThat(send(asOperator(DROP_ALL).setHeader("Content-Type", "text/plain;application/json")))
                .startsWith("415");
        assertThat(send(asOperator(DROP_ALL).GET())).startsWith("405");
        assertNothingWasRepaired();

        assertThat(send(asOperator(DROP_ALL).header("Origin", own))).startsWith("20");
        await().atMost(TIMEOUT).until(() -> payments.failedEffects() == 0);
    }

    @Test
    void aMistakeNeverWidensARepair() throws Exception {
        for (var field : List.of(
                "'actr':'/order-bob'",
                "'actor':''",
                "'actor':null",
                "'actor':['/order-bob']",
                "'kind':'x'",
                "'status':'failing'",
                "'")) {
            assertThat(send(asOperator(DROP_ALL.replace("{", "{" + field + ","))))
                    .as(field)
                    .startsWith("400");
        }
        for (var body : List.of(
                "",
                DROP_ALL.replace("true", "false"),
                "{'action':'resend','confirm':true}",
                "{'action':'restart','actor':'/order-bob','node':'other:7100','confirm':true}")) {
            assertThat(send(asOperator(body))).as(body).startsWith("400");
        }
        assertThat(send(asOperator(DROP_ALL).uri(payments.dashboard.address().resolve("api/repair?actor=/x"))))
                .startsWith("400");
        assertThat(send(asOperator(DROP_ALL + " ".repeat(DashboardRequest.MAX_BODY_BYTES))))
                .startsWith("413");
        assertNothingWasRepaired();
    }

    @Test
    void aLineBreakCannotForgeAnAuditLine() throws Exception {
        repair("resend", "/nobody\\nRepair 1 requested by grace");

        assertThat(auditLines()).hasSize(2).noneMatch(each -> each.contains("\n"));
    }

    @Test
    void onlyListedUsersOfTheApplicationAreOperators() {
        var request = DashboardRequest.of(
                        "POST", URI.create("/api/repair"), Map.of("Content-Type", "application/json")::get)
                .withBody(DROP_ALL.replace('\'', '"').getBytes(UTF_8));
        try (var pages =
                DashboardPages.repairsOnly(payments.system, Operators.none().withUser("grace"))) {
            assertThat(pages.respond(request).status()).isEqualTo(403);
            assertThat(pages.respond(request.withUser("customer")).status()).isEqualTo(403);
            assertThat(pages.get(URI.create("/api/state?path=/order-bob")).status())
                    .isEqualTo(404);
            assertNothingWasRepaired();

            assertThat(pages.respond(request.withUser("grace")).status()).isIn(200, 202);
            assertThat(auditLines()).anyMatch(each -> each.contains("requested by 'grace'"));
        }
    }

    @Test
    void operatorsCannotShareAToken() {
        assertThatThrownBy(() -> Operators.none().withToken("ada", TOKEN).withToken("grace", TOKEN + "\n"))
                .hasMessage("the token of grace must differ from those of other operators");
    }
}
