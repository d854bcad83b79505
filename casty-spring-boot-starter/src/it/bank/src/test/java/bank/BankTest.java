package bank;

import static bank.Fixtures.call;
import static bank.Fixtures.postJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class BankTest {
    @LocalServerPort
    int port;

    @Autowired
    Bookings bookings;

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) {
        properties.add("spring.datasource.url", Fixtures::databaseOfCachedContexts);
    }

    @Test
    void aDepositChangesTheActorAndAnEntity() throws Exception {
        assertThat(call("POST", port, "/accounts/ada/deposits/500", true).body())
                .isEqualTo("500");
        assertThat(bookings.countByOwner("ada")).isEqualTo(1);
    }

    @Test
    void theTransactionOfAnInjectedBeanIsRolledBack() throws Exception {
        assertThat(call("POST", port, "/accounts/bob/deposits/-1", true).statusCode())
                .isEqualTo(500);
        assertThat(bookings.countByOwner("bob")).isZero();
    }

    @Test
    void anOutboxMessageSharesTheOutcomeOfAJpaTransaction(
            @Autowired Registration registration,
            @Autowired TransactionTemplate transactions,
            @Autowired ActorSystem system) {
        transactions.executeWithoutResult(status -> {
            registration.register("kim", 7);
            status.setRollbackOnly();
        });
        registration.register("kim", 500);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(WalletRef.of(system, "kim").ask(new Wallet.GetBalance()))
                        .isEqualTo(500));
        assertThat(bookings.countByOwner("kim")).isEqualTo(1);
    }

    @Test
    void aRefusalGetsPastACatchAllToItsHandlerOrToSpringSecurity() throws Exception {
        assertThat(call("GET", port, "/vaults/teller", true).statusCode()).isEqualTo(423);
        assertThat(call("GET", port, "/vaults/grace", true).statusCode()).isEqualTo(403);
    }

    @Test
    void aHandlersStatusReachesTheClient() throws Exception {
        var response = call("POST", port, "/accounts/eve/deposits/5000", true);

        assertThat(response.statusCode()).isEqualTo(402);
        assertThat(response.body()).contains("over the limit");
    }

    @Test
    void springSecurityProtectsTheDashboard() throws Exception {
        assertThat(call("GET", port, "/casty/", false).statusCode()).isEqualTo(401);
        assertThat(call("GET", port, "/casty/", true).body()).contains("<title>Casty</title>");
    }

    @ParameterizedTest
    @CsvSource({"/casty/api/repair, status, failing", "/actuator/castyrepair, filter, status=failing"})
    @ExtendWith(OutputCaptureExtension.class)
    void onlyAnOperatorOnTheSameSiteMayRepair(String path, String field, String value, CapturedOutput log)
            throws Exception {
        var site = "http://127.0.0.1:" + port;
        var address = URI.create(site + path);
        var body = "{\"action\": \"retry\", \"confirm\": true, \"%s\": \"%s\"}".formatted(field, value);

        assertThat(call("POST", port, path, false).statusCode()).isEqualTo(401);
        assertThat(postJson(address, body, "teller", site).body()).contains("require an operator's credentials");
        assertThat(postJson(address, body, "grace", "https://example.com").statusCode())
                .isEqualTo(403);
        assertThat(log).contains("\"teller\"").doesNotContain("requested by");

        assertThat(postJson(address, body, "grace", site).statusCode()).isIn(200, 202);
        assertThat(log).contains("requested by \"grace\"");
    }

    @Test
    void otherPathsStillRequireACsrfToken() throws Exception {
        assertThat(call("POST", port, "/casty/", true).statusCode()).isEqualTo(403);
    }

    @Test
    void bothProbesIncludeTheActorSystem() throws Exception {
        assertThat(call("GET", port, "/actuator/health/readiness", false).body())
                .contains("\"casty\":{\"status\":\"UP\"}");
        assertThat(call("GET", port, "/actuator/health/liveness", false).body())
                .contains("\"castyLiveness\":{\"status\":\"UP\"}");
    }
}
