package dev.casty.processor;

import static dev.casty.processor.SchemaModule.actor;
import static dev.casty.processor.SchemaModule.cart;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schema gate protects the calls that stored states may contain. */
class ResultHandlerSchemaTest {
    private static final String STOCK = actor("Stock", "", "");
    private static final String HANDLER =
            "@OnResult(Stock.class) void pinged(Ping call, dev.casty.Result<Void> result) {}";

    @TempDir
    Path temp;

    @Test
    void aResultHandlerCanBeRemovedOnlyWithItsLine() {
        var module = new SchemaModule(temp).release(STOCK + cart("", HANDLER));
        assertThat(module.text()).contains("shop.Cart calls shop.Ping: shop.Stock");
        assertThat(module.check(STOCK + cart("", HANDLER))).isEmpty();

        assertThat(module.update(STOCK + cart("", "")))
                .singleElement()
                .asString()
                .contains("[CASTY-0222] Cart no longer has an @OnResult method for Ping");

        module.deleteLines(" calls ");
        assertThat(module.check(STOCK + cart("", ""))).isEmpty();
    }

    @Test
    void theCallerChecksTheMessageAndTheReplyOfAReceiverThatIsNotDurable() {
        var program =
                "@Actor final class Bank { record Charge(int cents) {} @On int charge(Charge order) { return 0; } }"
                        + cart(
                                "",
                                "@OnResult(Bank.class) void charged(Bank.Charge call, dev.casty.Result<Integer>"
                                        + " result) {}");
        var module = new SchemaModule(temp).release(program);

        assertThat(module.update(program.replace("int cents", "int euros")))
                .singleElement()
                .asString()
                .contains("[CASTY-0225] the stored values of cents in Charge");
        assertThat(module.update(program.replace("int charge", "short charge").replace("Integer", "Short")))
                .singleElement()
                .asString()
                .contains("[CASTY-0221] the reply to Charge changed from int to short");
        assertThat(module.update(program.replace("Bank", "Gateway")
                        .replace("final class Gateway", "@StableName(\"shop.Bank\") final class Gateway")))
                .isEmpty();
    }
}
