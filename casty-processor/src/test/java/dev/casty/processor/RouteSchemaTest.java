package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schema file records where each follower's key comes from. */
@Slow
class RouteSchemaTest {
    private static final String FOLLOWER = ", to = Ledger.class";
    private static final String LEDGER =
            "@Actor @Keyed(\"ledger\") final class Ledger { Ledger(int owner) {} @On void paid(Cart.Paid event) {} }";

    @TempDir
    Path temp;

    private static String program(String components) {
        return SchemaModule.cart(
                        "@Keyed(\"cart\") @Emits(value = Cart.Paid.class" + FOLLOWER + ")",
                        "Cart(int owner) {} record Paid(" + components + ") {}")
                + LEDGER;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        int owner            | @StableName("owner") int payee                                 | key[0]      | event.owner
        int owner            | long owner                                                     | key[0]      | event.owner
        int payee            | int payee, int owner                                           | event.owner | key[0]
        int payee            | @StableName("payee") int owner                                 | event.payee | key[0]
        int owner, int payer | @StableName("owner") int payee, @StableName("payer") int owner | event.payer | event.owner
        """)
    void aChangedSourceOfTheKeyIsAnError(String before, String after, String now, String earlier) {
        var module = new SchemaModule(temp).release(program(before));

        assertThat(module.update(program(after)))
                .singleElement()
                .asString()
                .contains("[CASTY-0748] Paid would reach Ledger(" + now + ") instead of Ledger(" + earlier + ")");
    }

    @Test
    void deletingTheLineAcceptsTheNewDestination() {
        var module = new SchemaModule(temp).release(program("int payee"));
        module.deleteLines(" routes ");

        assertThat(module.release(program("int payee, int owner")).text())
                .contains("shop.Cart routes shop.Cart$Paid: shop.Ledger(event.owner)");
    }

    @Test
    void aRenamedComponentStillSuppliesTheKeyIfTheEmitterHasNoSuchPart() {
        var module = new SchemaModule(temp).release(program("int owner").replace("Cart(int owner)", "Cart(int id)"));
        var renamed = program("@StableName(\"owner\") int payee").replace("Cart(int owner)", "Cart(int id)");

        assertThat(module.check(renamed)).isEmpty();
    }

    @Test
    void aFileWithoutRoutesOnlyCausesANote() {
        var module = new SchemaModule(temp).release(program("int owner"));
        module.deleteLines(" routes ");

        assertThat(module.check(program("int owner"))).isEmpty();
        assertThat(module.remarks(program("int owner")))
                .singleElement()
                .asString()
                .contains("NOTE", "does not list all keys, routes");
    }

    @Test
    void aNewFollowerMustBeRecorded() {
        var module = new SchemaModule(temp).release(program("int owner").replace(FOLLOWER, ""));

        assertThat(module.check(program("int owner")))
                .singleElement()
                .asString()
                .contains("[CASTY-0223]");
    }

    @ParameterizedTest
    @CsvSource({"@StableName(\"owner\") int payee, payee", "long owner, owner"})
    void withoutARecordedRouteAComponentThatDoesNotSupplyTheKeyCausesAWarning(String component, String name) {
        var module = new SchemaModule(temp);
        var suppressed = program(component).replace("record Paid", "@SuppressWarnings(\"CASTY-0747\") record Paid");

        assertThat(module.remarks(program(component), SchemaModule.UPDATE))
                .anyMatch(each -> each.startsWith(
                        "WARNING: [CASTY-0747] Ledger gets owner from the key of Cart, not from Paid." + name));
        assertThat(module.remarks(suppressed, SchemaModule.UPDATE)).noneMatch(each -> each.contains("CASTY-0747"));
    }

    @Test
    void aFollowerIsRetiredByUnlistingItAndThenDeletingItsLines() {
        var module = new SchemaModule(temp).release(program("int owner"));
        var unlisted = program("int owner").replace(FOLLOWER, "");
        var removed = unlisted.replace(LEDGER, "");

        assertThat(module.check(unlisted)).isEmpty();
        assertThat(module.release(unlisted).update(removed))
                .singleElement()
                .asString()
                .contains("[CASTY-0222] the follower Ledger no longer exists");

        module.deleteLines("shop.Ledger");
        assertThat(module.check(removed)).isEmpty();
    }
}
