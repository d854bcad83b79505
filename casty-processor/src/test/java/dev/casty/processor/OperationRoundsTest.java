package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The records of operations are generated, so a class that names one may see none, or those of an earlier build. */
@Slow
class OperationRoundsTest {
    private static final String HEAD = "import dev.casty.*; import dev.casty.annotation.*;\n";
    private static final String WALLET = """
        @Actor(methods = true) @Keyed("wallet") public class Wallet {
            public Wallet(String id) {}
            @On public long pay(WalletContext ctx, @Sensitive long cents, @StableName("charge") long fee) { return 0; }
        }
        """;
    private static final String ORDER = """
        @Actor(methods = true) @Durable final class Order {
            Recipient<WalletOp> payer;
            @On void place() {}
            @OnResult(Wallet.class) void paid(WalletOp.Pay call, Result<Long> result) {}
        }
        """;

    @TempDir
    Path temp;

    /** Takes the name and the text of each class. */
    private Compiled compile(Compiler compiler, String build, List<String> earlier, String... classes) {
        // The tests of a module need no schema file.
        new Sources(temp.resolve(build)).add("pom.xml", "");
        var sources = new Sources(temp.resolve(build + "/src/test/java"));
        for (int i = 0; i < classes.length; i += 2) {
            sources.add(classes[i] + ".java", HEAD + classes[i + 1]);
        }
        var classPath = Stream.concat(earlier.stream().map(this::output), Compiler.libraries().stream())
                .toList();
        var processors = List.of(new CastyProcessor(), new IndexProcessor());
        var result = compiler.compile(sources.files(), output(build), classPath, processors, List.of("-g:none"));
        assertThat(result.crash()).isEmpty();
        return result;
    }

    private Path output(String build) {
        return temp.resolve(build + "/classes");
    }

    /** Outside Eclipse, ECJ refuses to generate a class that is on the class path. */
    @Test
    void theRecordsOfAnEarlierBuildAreNotRead() {
        var compiler = Compiler.JAVAC;
        var renamed = WALLET.replace("long cents", "long amount");
        compile(compiler, "old", List.of(), "Wallet", WALLET);

        var incremental = compile(compiler, "new", List.of("old"), "Wallet", renamed, "Order", ORDER);
        var clean = compile(compiler, "clean", List.of(), "Wallet", renamed, "Order", ORDER);

        assertThat(incremental.errors()).isEmpty();
        assertThat(incremental.generated().get("OrderDispatch.java"))
                .contains("Set.of(\"amount\")", "\"charge\"")
                .isEqualTo(clean.generated().get("OrderDispatch.java"));
    }

    @ParameterizedTest
    @EnumSource
    void aCallerNeedsNoParameterNamesInTheClassFileOfItsReceiver(Compiler compiler) {
        compile(compiler, "library", List.of(), "Wallet", WALLET);

        var separate = compile(compiler, "application", List.of("library"), "Order", ORDER);
        var together = compile(compiler, "clean", List.of(), "Wallet", WALLET, "Order", ORDER);

        assertThat(separate.errors()).isEmpty();
        assertThat(separate.generated().get("OrderDispatch.java"))
                .contains("Set.of(\"cents\")", "\"charge\"")
                .isEqualTo(together.generated().get("OrderDispatch.java"));
    }

    @ParameterizedTest
    @EnumSource
    void aSagaAndItsCallerBothWaitForRecords(Compiler compiler) {
        var saga = """
            @Saga @Keyed("refund") abstract class Refund {
                record Begin(WalletOp.Pay payment) {}
                Refund(String id) {}
                @Start void begin(Begin begin) {}
                @Step void book() {}
            }
            """;
        var caller = """
            @Actor(methods = true) @Durable final class Desk {
                @On void refund(WalletOp.Pay payment) {}
                @OnResult(Refund.class) void begun(Refund.Begin call, Result<dev.casty.saga.SagaStatus> result) {}
            }
            """;

        var result = compile(compiler, "all", List.of(), "Wallet", WALLET, "Refund", saga, "Desk", caller);

        assertThat(result.errors()).isEmpty();
        assertThat(result.generated().get("DeskContext.java")).contains("call(RefundRef receiver");
        Stream.of("WalletOp", "WalletRef", "DeskOp", "DeskRef", "RefundRef")
                .forEach(each ->
                        assertThat(output("all").resolve(each + ".class")).exists());
    }

    @ParameterizedTest
    @EnumSource
    void anErrorDoesNotHideThatOfAWaitingClass(Compiler compiler) {
        var result = compile(
                compiler,
                "all",
                List.of(),
                "Wallet",
                WALLET.replace("long cents", "long wait").replace(" @Keyed(\"wallet\")", "\n@Keyed(\"\")"),
                "Order",
                ORDER.replace("void place", "static void place"));

        assertThat(result.errors())
                .satisfiesExactly(
                        each -> assertThat(each).contains("Wallet.java:3: [CASTY-0703]"),
                        each -> assertThat(each).contains("Wallet.java:5: [CASTY-0121]"),
                        each -> assertThat(each).contains("Order.java:4: [CASTY-0113]"));
    }

    @Test
    void aMissingRecordIsTheCompilersErrorAlone() {
        var result = compile(
                Compiler.JAVAC, "all", List.of(), "Wallet", WALLET, "Order", ORDER.replace("Op.Pay", "Op.Spend"));

        assertThat(result.errors()).singleElement().asString().contains("Order.java", "cannot find symbol", "Spend");
    }

    @ParameterizedTest
    @EnumSource
    void aRecordDoesNotHideAClassOfTheUnnamedPackage(Compiler compiler) {
        var shop = """
            @Actor(methods = true) final class Shop {
                @On Timed order(Order order) { return new Timed(); }
            }
            """;

        var result = compile(
                compiler, "all", List.of(), "Shop", shop, "Order", "record Order() {}", "Timed", "record Timed() {}");

        assertThat(result.errors()).isEmpty();
        assertThat(result.generated().get("ShopOp.java")).contains("\"Shop$Order\"", "record Order_(Order order)");
    }
}
