package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schema rules apply to an operation as they do to a record, and speak of its method. */
@Slow
class OperationSchemaTest {
    private static final String PAY = "@On void pay(long cents, long fee) {}";

    @TempDir
    Path temp;

    private static String wallet(String members) {
        return "@Actor(methods = true) @Durable final class Wallet { long balance; " + members + " }";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        @On void pay(long cents, long charge) {} | [CASTY-0225] the stored values of fee in Wallet.pay would be lost \
                | @On void pay(long cents, @StableName("fee") long charge) {}
        @On void pay(long cents) {} | add @Dropped("fee") to Wallet.pay \
                | @On @Dropped("fee") void pay(long cents) {}
        @On void spend(long cents, long fee) {} | renamed to Wallet.spend, add @StableName("shop.Wallet$Pay") \
                | @On @StableName("shop.Wallet$Pay") void spend(long cents, long fee) {}
        @On void spend(long cents, long fee) {} | [CASTY-0222] \
                | @On @StableName("pay") void spend(long cents, long fee) {}
        @On void pay(long cents, String fee) {} | [CASTY-0221] fee of Wallet.pay \
                | @On void pay(long fee, long cents, String note) {}
        """)
    void aChangeIsRejectedUntilItKeepsTheStoredValues(String rejected, String message, String accepted) {
        var module = new SchemaModule(temp).release(wallet(PAY));

        assertThat(module.update(wallet(rejected))).singleElement().asString().contains(message);
        assertThat(module.update(wallet(accepted))).isEmpty();
        assertThat(module.check(wallet(accepted))).isEmpty();
    }

    @Test
    void anErrorPointsAtTheMethod() {
        var module = new SchemaModule(temp).release(wallet(PAY));
        var source = wallet("\n@On void pay(long cents) {}\n");

        var errors = module.compile(source).diagnostics();

        assertThat(errors).singleElement().satisfies(each -> {
            assertThat(each.getSource().getName()).endsWith("Cart.java");
            assertThat(each.getLineNumber()).isEqualTo(6);
        });
    }

    @Test
    void anActorIsConvertedAndBackWithOneUpdateEach() {
        var records = """
            @Actor @Durable @Keyed("wallet") final class Wallet {
                record Pay(long cents, long fee) {}
                record GetTotal() {}
                long balance;
                Wallet(String id) {}
                @On void spend(Pay pay) {}
                @On long total(GetTotal query) { return balance; }
            }
            """;
        var methods = """
            @Actor(methods = true) @Durable @Keyed("wallet") final class Wallet {
                long balance;
                Wallet(String id) {}
                @On void pay(long cents, long fee) {}
                @On @StableName("shop.Wallet$GetTotal") long total() { return balance; }
            }
            """;
        var module = new SchemaModule(temp).clustered().release(records);

        assertThat(module.update(methods.replace("long fee", "long charge")))
                .singleElement()
                .asString()
                .contains("[CASTY-0225] the stored values of fee in Wallet.pay");
        assertThat(module.release(methods).check(methods)).isEmpty();
        assertThat(module.release(records).check(records)).isEmpty();
    }

    @Test
    void aMigrationCanNameTheRecordOfAnOperation() {
        var module = new SchemaModule(temp).release(wallet("@On void fee(long balance) {}"));
        var migrated = """
            @Actor(methods = true) @Durable @StateVersion(2) final class Wallet {
                record V1(long balance) {}
                record V2(long balance) {}
                long balance;
                @Migrate(from = 1%s) static V2 toCents(V1 old) { return new V2(100 * old.balance()); }
                @On void fee(long balance) {}
            }
            """;

        assertThat(module.update(migrated.formatted("")))
                .singleElement()
                .asString()
                .contains("[CASTY-0230]");
        assertThat(module.update(migrated.formatted(", sameMeaning = WalletOp.Fee.class")))
                .isEmpty();
    }

    @Test
    void aMissingFileIsAWarning() throws IOException {
        var module = new SchemaModule(temp);
        Files.delete(temp.resolve("casty.schema"));

        var diagnostics = module.compile(wallet(PAY)).diagnostics();

        assertThat(diagnostics)
                .map(each -> each.getKind() + " " + each.getMessage(Locale.ROOT))
                .anyMatch(each -> each.startsWith("WARNING [CASTY-0224] renaming an operation or a parameter"));
    }

    @Test
    void theOperationsOfAnyActorAreRecordedBecauseItMayGetDeliveries() {
        var gateway = "@Actor(methods = true) final class Gateway { @On void charge(long cents) {} }";
        var module = new SchemaModule(temp);

        assertThat(module.check(gateway)).isEmpty();
        assertThat(module.remarks(gateway)).singleElement().asString().contains("NOTE", "would go unnoticed");
        assertThat(module.release(gateway).check(gateway.replace("cents", "amount")))
                .singleElement()
                .asString()
                .contains("[CASTY-0225] the stored values of cents in Gateway.charge would be lost");
        assertThat(module.remarks("@Actor final class Other { @On void ping(Ping ping) {} }"))
                .isEmpty();
    }

    @Test
    void aCallerAndItsReceiverBothDescribeAnOperation() {
        var source = """
            @Actor(methods = true) final class Gateway { @On int charge(long cents) { return 1; } }
            @Actor(methods = true) @Durable final class Order {
                @On void place() {}
                @OnResult(Gateway.class) void charged(GatewayOp.Charge call, dev.casty.Result<Integer> result) {}
            }
            """;
        var module = new SchemaModule(temp).release(source);

        assertThat(module.compile(source).diagnostics()).isEmpty();
        assertThat(module.update(source.replace("long cents", "long amount")))
                .isNotEmpty()
                .allMatch(each -> each.contains("[CASTY-0225] the stored values of cents"));
    }
}
