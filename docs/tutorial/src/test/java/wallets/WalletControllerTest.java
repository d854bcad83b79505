package wallets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/** Runs the service on a new journal. The tests share that journal, so each uses its own wallet. */
@SpringBootTest(properties = {"casty.journal=target/journals/${random.uuid}", "casty.postgres.enabled=false"})
@AutoConfigureMockMvc
class WalletControllerTest {
    @Autowired
    private MockMvcTester service;

    @Test
    void aRepeatedDepositIsAppliedOnce() {
        assertThat(post("/wallets/ada/deposits?cents=500", "a")).hasStatusOk();
        assertThat(post("/wallets/ada/deposits?cents=500", "a")).hasStatusOk();

        assertThat(service.get().uri("/wallets/ada")).hasBodyTextEqualTo("{\"cents\":500}");
    }

    @Test
    void anOverdraftIsRefused() {
        assertThat(post("/wallets/bob/deposits?cents=500", "a")).hasStatusOk();

        assertThat(post("/wallets/bob/withdrawals?cents=501", "b")).hasStatus(409);
        assertThat(service.get().uri("/wallets/bob")).hasBodyTextEqualTo("{\"cents\":500}");
    }

    @Test
    void aNegativeAmountIsABadRequest() {
        assertThat(post("/wallets/eve/withdrawals?cents=-1", "a")).hasStatus(400);
    }

    private MvcTestResult post(String uri, String idempotencyKey) {
        return service.post().uri(uri).header("Idempotency-Key", idempotencyKey).exchange();
    }
}
