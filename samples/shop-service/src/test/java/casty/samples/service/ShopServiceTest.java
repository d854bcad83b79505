package casty.samples.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@SpringBootTest(properties = "casty.cluster.port=0")
@AutoConfigureMockMvc
class ShopServiceTest {
    @TempDir
    static Path folder;

    @Autowired
    private MockMvcTester shop;

    @DynamicPropertySource
    static void journal(DynamicPropertyRegistry properties) {
        properties.add("casty.journal", () -> folder.resolve("states").toString());
    }

    private void add(String customer, String article) {
        assertThat(shop.post().uri("/carts/{customer}/items/{article}", customer, article))
                .hasStatusOk();
    }

    @Test
    void aRepeatedPaymentGetsTheSameReceipt() {
        add("ada", "teapot");
        add("ada", "kettle");
        assertThat(shop.get().uri("/carts/ada"))
                .bodyJson()
                .extractingPath("$[1].article")
                .isEqualTo("kettle");
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(shop.post().uri("/carts/ada/payment").header("Idempotency-Key", "order-1"))
                    .hasBodyTextEqualTo("receipt for ada, 4400 cents");
        }
        assertThat(shop.get().uri("/carts/ada")).hasBodyTextEqualTo("[]");
    }

    @Test
    void aDeclinedPaymentLeavesTheCartUnchanged() {
        add("bob", "samovar");
        add("bob", "samovar");
        assertThat(shop.post().uri("/carts/bob/payment"))
                .hasStatus(409)
                .bodyJson()
                .extractingPath("$.detail")
                .isEqualTo("the bank refuses more than 100 euros");
        assertThat(shop.get().uri("/carts/bob"))
                .bodyJson()
                .extractingPath("$[0].article")
                .isEqualTo("samovar");
    }
}
