package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An emitter with a sealed event type can be renamed, although each event is both a message and a subtype. */
@Slow
class RenamedEmitterSchemaTest {
    private static final String PROGRAM = """
        @Actor @Durable @Keyed("account") @Emits(value = Account.Event.class, to = {Ledger.class, Exporter.class})
        final class Account {
            sealed interface Event {}
            record Paid(int payee) implements Event {}
            Account(int owner) {}
            @On void ping(Ping ping) {}
        }
        @Actor @Keyed("ledger") final class Ledger { Ledger(int owner) {} @On void paid(Account.Paid event) {} }
        @Actor @Keyed("exporter") final class Exporter { @On void export(dev.casty.stream.Emitted<Account.Event> all) {} }
        """;
    private static final String RENAMED = PROGRAM.replace("Account", "Wallet")
            .replace("final class Wallet", "@StableName(\"shop.Account\") final class Wallet");

    @TempDir
    Path temp;

    private static String named(String names) {
        return RENAMED.replace("record Paid", "@StableName(" + names + ") record Paid");
    }

    @Test
    void theStableNameOfTheEmitterIsEnoughForJournals() {
        var module = new SchemaModule(temp).release(PROGRAM);

        assertThat(module.update(RENAMED)).isEmpty();
        assertThat(module.check(RENAMED)).isEmpty();
    }

    @Test
    void anEventMayKeepItsBinaryName() {
        assertThat(new SchemaModule(temp).release(PROGRAM).update(named("\"shop.Account$Paid\"")))
                .isEmpty();
    }

    @Test
    void routesAndTypesAreCheckedAcrossTheRename() {
        var module = new SchemaModule(temp).release(PROGRAM);

        assertThat(module.update(RENAMED.replace("int payee", "int payee, int owner")))
                .anyMatch(each -> each.contains("CASTY-0748"));
        assertThat(module.update(named("\"shop.Account$Paid\"").replace("int payee", "UUID payee")))
                .anyMatch(each -> each.contains("CASTY-0221"));
    }

    @Test
    void inAClusterTheErrorsLeadToBothNames() {
        var module = new SchemaModule(temp).clustered().release(PROGRAM);
        var both = "@StableName(\"shop.Account$Paid\") @SubtypeName(\"Paid\")";

        assertThat(module.update(RENAMED)).anyMatch(each -> each.contains("@StableName(\"shop.Account$Paid\")"));
        assertThat(module.update(named("\"shop.Account$Paid\"")))
                .singleElement()
                .asString()
                .contains(both);
        assertThat(module.update(RENAMED.replace("record Paid", both + " record Paid")))
                .isEmpty();
    }
}
