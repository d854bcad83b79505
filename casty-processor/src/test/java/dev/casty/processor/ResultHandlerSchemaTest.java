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
}
