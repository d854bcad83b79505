package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** javac considers a type that has yet to be generated equal to every other, which must not lose an overload. */
@Slow
class OverloadsTest {
    private static final String HEAD = """
        import dev.casty.*;
        import dev.casty.annotation.*;
        record Go() {}
        record Ping() {}
        @Actor(methods = true) @Keyed("wallet") final class Wallet {
            Wallet(String id) {}
            @On int credit(int cents) { return cents; }
        }
        """;

    @TempDir
    Path temp;

    private Compiled compile(Compiler compiler, String classes) {
        // The tests of a module need no schema file.
        new Sources(temp).add("pom.xml", "");
        var sources = new Sources(temp.resolve("src/test/java"));
        sources.add("Shop.java", HEAD + classes);
        var processors = List.of(new CastyProcessor(), new IndexProcessor());
        var options = compiler == Compiler.JAVAC ? List.of("-Xlint:-auxiliaryclass") : List.<String>of();
        var result =
                compiler.compile(sources.files(), temp.resolve("classes"), Compiler.libraries(), processors, options);
        assertThat(result.crash()).isEmpty();
        return result;
    }

    private Compiled compileWithoutProblems(Compiler compiler, String classes) {
        var result = compile(compiler, classes);
        assertThat(result.errors()).isEmpty();
        assertThat(hidden(result)).isEmpty();
        return result;
    }

    private static List<String> hidden(Compiled result) {
        return result.diagnostics().stream()
                .map(each -> each.getKind() + " " + each.getMessage(Locale.ROOT))
                .filter(each -> each.contains("[CASTY-0126]"))
                .map(each -> each.replaceFirst("(?s) \\[.* overload of (\\S+),.*", " $1"))
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void resultHandlersMayBeOverloadedInEitherOrder(Compiler compiler) {
        var take = "@OnResult(Stock.class) void done(Go call, Result<Integer> result) {}";
        var credit = "@OnResult(Wallet.class) void done(WalletOp.Credit call, Result<Integer> result) {}";

        var result = compileWithoutProblems(compiler, """
            @Actor @Durable @Keyed("stock") final class Stock { Stock(String id) {} @On int take(Go go) { return 0; } }
            @Actor @Durable final class First { @On void ping(Ping ping) {} %s %s }
            @Actor @Durable final class Second { @On void ping(Ping ping) {} %s %s }
            """.formatted(take, credit, credit, take));

        assertThat(result.generated().get("FirstContext.java")).contains("call(StockRef", "call(WalletRef");
        assertThat(result.generated().get("SecondContext.java")).contains("call(StockRef", "call(WalletRef");
    }

    @ParameterizedTest
    @EnumSource
    void aHandlerMayFollowAnOverloadThatTakesAnOperation(Compiler compiler) {
        var result = compileWithoutProblems(compiler, """
            @Actor final class Shop { void on(WalletOp.Credit credit) {} @On void on(Go go) {} @On void ping(Ping ping) {} }
            """);

        assertThat(result.generated().get("ShopDispatch.java")).contains(".on((Go)");
    }

    @ParameterizedTest
    @EnumSource
    void aHookMayOverloadAnEarlierOrInheritedHandler(Compiler compiler) {
        var result = compileWithoutProblems(compiler, """
            @Actor final class Shop { @On void on(Go go) {} @OnStart void on(ShopContext ctx) {} }
            abstract class Base { @On void on(Go go) {} }
            @Actor final class Desk extends Base { @OnStart void on(DeskContext ctx) {} }
            """);

        assertThat(result.generated().get("ShopDispatch.java")).contains(".on((Go)", ".on((ShopContext)");
        assertThat(result.generated().get("DeskDispatch.java")).contains(".on((Go)", ".on((DeskContext)");
    }

    @ParameterizedTest
    @EnumSource
    void anOverrideThatTakesAContextRemainsOneHandler(Compiler compiler) {
        compileWithoutProblems(compiler, """
            abstract class Base<C> {
                @On void go(Go go, ShopContext ctx) {}
                @On void ping(Ping ping, C ctx) {}
            }
            @Actor final class Shop extends Base<ShopContext> {
                @Override @On void go(Go go, ShopContext ctx) {}
                @Override @On void ping(Ping ping, ShopContext ctx) {}
            }
            """);
    }

    @ParameterizedTest
    @EnumSource
    void aHiddenHelperDoesNotMatter(Compiler compiler) {
        compileWithoutProblems(compiler, """
            @Actor final class Shop {
                @On void on(Go go, ShopContext ctx) {}
                @SuppressWarnings("unused") void on(Go go, String reason) {}
            }
            """);
    }

    @ParameterizedTest
    @EnumSource
    void aStepAndAnEventHandlerMayFollowAnOverloadThatTakesAnOperation(Compiler compiler) {
        var result = compileWithoutProblems(compiler, """
            @Saga @Keyed("refund") abstract class Refund {
                Refund(String id) {}
                void begin(WalletOp.Credit credit) {}
                @Start void begin(Go go) {}
                @Step void book() {}
            }
            @Actor @Durable @Keyed("stock") @Emits(Go.class) @EventLog final class Stock {
                Stock(String id) {}
                @On void ping(Ping ping) {}
            }
            @Projection(value = "sales", of = Stock.class) final class Sales {
                void on(WalletOp.Credit credit) {}
                @On void on(Go go) {}
            }
            """);

        assertThat(result.generated().get("SalesProjector.java")).contains(".on(");
        assertThat(result.generated().get("RefundRef.java")).contains("Go ");
    }

    @Test
    void aMethodThatARefOrAContextHidesIsReported() {
        var result = compile(Compiler.JAVAC, """
            @Actor final class Shop { @OnStart void on(ShopContext ctx) {} @On void on(Go go) {} @On void ping(Ping p) {} }
            abstract class Base { void on(WalletRef wallet) {} @dev.casty.annotation.On void on(Go go) {} }
            @Actor final class Desk extends Base { @On void ping(Ping ping) {} }
            @Saga @Keyed("refund") abstract class Refund {
                Refund(String id) {}
                @Start void begin(Go go) {}
                @Step void book() {}
                void pay(RefundContext ctx) {}
                @Step void pay(ActorContext ctx) {}
            }
            """);

        assertThat(hidden(result))
                .containsExactlyInAnyOrder("WARNING Shop.on", "WARNING Base.on", "WARNING Refund.pay");
    }

    @ParameterizedTest
    @EnumSource
    void anOperationMayFollowAnOverloadThatTakesAnotherActorsOperation(Compiler compiler) {
        var result = compileWithoutProblems(compiler, """
            @Actor(methods = true) final class Shop { void add(WalletOp.Credit c) {} @On void add(int n) {} @On void pay() {} }
            """);

        assertThat(result.generated().get("ShopOp.java")).contains("record Add(");
    }

    @Test
    void aHiddenOperationIsAnError() {
        var result = compile(Compiler.JAVAC, """
            @Actor(methods = true) final class Shop { void add(ShopContext ctx) {} @On void add(int n) {} @On void pay() {} }
            @Actor(methods = true) final class Desk { void add(DeskOp.Add add) {} @On void add(int n) {} @On void pay() {} }
            """);

        assertThat(hidden(result)).containsExactlyInAnyOrder("ERROR Shop.add", "ERROR Desk.add");
    }

    @Test
    void theEclipseCompilerHidesNothing() {
        var result = compileWithoutProblems(Compiler.ECJ, """
            @Actor final class Shop { @OnStart void on(ShopContext ctx) {} @On void on(Go go) {} }
            """);

        assertThat(result.generated().get("ShopDispatch.java")).contains(".on((Go)", ".on((ShopContext)");
    }
}
