package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A saga that calls operations gets the same generated code and warnings as one that sends records, in every build. */
@Slow
class SagaOperationsTest {
    private static final String ACTORS = """
        package bank;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import java.math.BigDecimal;
        import java.util.*;
        @Actor(«methods = true, ¦»refusals = IllegalStateException.class) @Durable @Keyed("wallet")
        public final class Wallet {
            «¦public record Withdraw(long cents) {} public record Credit(long cents) {} public record Total() {}
             public record Add(BigDecimal price) {} public record Call(int line) {} public record Partner() {}
             public record Tag(List<String> names) {}»
            public record Close() {}
            public record Open() {}
            public Wallet(int number) {}
            @On public long withdraw(«long cents¦Withdraw m») { throw new IllegalStateException(); }
            @On public void credit(«long cents¦Credit m», WalletContext ctx) {}
            @On public void add(«BigDecimal price¦Add m») {}
            @On public void call(«int line¦Call m») {}
            @On public void tag(«List<String> names¦Tag m») {}
            @On public BigDecimal total(«¦Total m») { return BigDecimal.ONE; }
            @On public void partner(«¦Partner m, »ReplyTo<KioskRef> reply) {}
            @On«(Close.class)¦» public void shut(«¦Close m») { throw new IllegalStateException(); }
            @On«(Open.class)¦» public void unlock(«¦Open m») {}
        }
        """;

    /** The saga never names this actor or its ref. */
    private static final String HIDDEN_ACTOR = """
        package bank;
        import dev.casty.annotation.*;
        public final class Shops {
            public record Branch(KioskRef kiosk) {}
            «¦public record Sell() {}»
            @Actor«(methods = true)¦» @Durable @Prefix("Kiosk") public static final class Shop {
                @On public void sell(«¦Sell m») {}
            }
        }
        """;

    private static final String SAGA = """
        package shop;
        import static java.math.BigDecimal.ONE;
        import bank.*;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import dev.casty.saga.StepId;
        import java.math.BigDecimal;
        import java.time.Duration;
        import java.util.*;
        import java.util.function.*;
        @Saga(refusals = IllegalStateException.class) @Keyed("sale") abstract class Sale {
            record Begin() {}
            record Order(WalletRef payer, List<BigDecimal> prices) {}
            static final Duration LIMIT = Duration.ofDays(1);
            static final «WalletOp¦Wallet».Credit FEE = new «WalletOp¦Wallet».Credit(1);
            WalletRef wallet;
            WalletRef house;
            Order order;
            Shops.Branch branch;
            Map<String, WalletRef> byName = new HashMap<>();
            Map<WalletRef, List<BigDecimal>> paid = new HashMap<>();
            List<BigDecimal> items = new ArrayList<>();
            Sale(int number) {}
            @Start void begin(Begin begin) {}
            @OnResult(Wallet.class) void credited(«WalletOp¦Wallet».Credit credit, Result<Void> result) {}
            private WalletRef payer() { return wallet; }
            private void charge(WalletRef from) { from.«withdraw(1)¦ask(new Wallet.Withdraw(1))»; }
            STEPS
        }
        """;

    /** How the body takes effect, and the body. {@code WITHDRAW} and {@code CREDIT} stand for an ask and a one-way send. */
    private static final List<String> STEPS = """
        EXTERNAL | wallet.WITHDRAW;
        EXTERNAL | this.wallet.WITHDRAW; house.WITHDRAW;
        EXTERNAL | wallet.once(id.toString()).WITHDRAW;
        EXTERNAL | wallet.once(id.toString()).«ask(LIMIT).withdraw(1)¦ask(new Wallet.Withdraw(1), LIMIT)»;
        EXTERNAL | var once = wallet.once(id.toString()); once.WITHDRAW;
        EXTERNAL | wallet.CREDIT;
        EXTERNAL | wallet.«askAsync().withdraw(1)¦askAsync(new Wallet.Withdraw(1))»;
        EXTERNAL | wallet.«askAsync(LIMIT).withdraw(1)¦askAsync(new Wallet.Withdraw(1), LIMIT)»;
        EXTERNAL | var timed = wallet«.ask(LIMIT)¦»; timed.WITHDRAW;
        EXTERNAL | List.of(1L).forEach(«wallet::withdraw¦cents -> wallet.ask(new Wallet.Withdraw(cents))»);
        EXTERNAL | byName.values().forEach(«WalletRef::total¦each -> each.ask(new Wallet.Total())»);
        EXTERNAL | var local = wallet; local.WITHDRAW;
        EXTERNAL | charge(wallet);
        EXTERNAL | payer().WITHDRAW;
        EXTERNAL | order.payer().WITHDRAW;
        EXTERNAL | WalletRef.of(ctx, 1).WITHDRAW;
        EXTERNAL | byName.get("a").WITHDRAW;
        EXTERNAL | for (var each : paid.keySet()) each.WITHDRAW;
        EXTERNAL | byName.forEach((name, each) -> each.WITHDRAW);
        EXTERNAL | (items.isEmpty() ? wallet : house).WITHDRAW;
        EXTERNAL | Object any = wallet; ((WalletRef) any).WITHDRAW;
        EXTERNAL | Optional.of(order).map(each -> each.payer()).get().WITHDRAW;
        EXTERNAL | for (var wallet : items) wallet.signum(); wallet.«add(ONE)¦ask(new Wallet.Add(ONE))»;
        EXTERNAL | branch.kiosk().«sell()¦ask(new Shops.Sell())»;
        EXTERNAL | wallet.«partner().sell()¦ask(new Wallet.Partner()).ask(new Shops.Sell())»;
        EXTERNAL | wallet.«total()¦ask(new Wallet.Total())».add(ONE);
        EXTERNAL | wallet.ask(new «WalletOp¦Wallet».Total()).add(ONE);
        EXTERNAL | wallet.«askAsync().total()¦askAsync(new Wallet.Total())».join().add(ONE);
        EXTERNAL | wallet.«call(1)¦ask(new Wallet.Call(1))»;
        EXTERNAL | ctx.system().transaction(wallet, house).once(id.toString()).run(tx -> { wallet.within(tx).WITHDRAW; house.within(tx).WITHDRAW; });
        BOTH     | ctx.deliverTo(house).CREDIT; wallet.WITHDRAW;
        BOTH     | ctx.deliverTo(house).CREDIT; wallet.CREDIT;
        ACTORS   | ctx.deliverTo(wallet).CREDIT;
        ACTORS   | ctx.deliverTo(wallet).«send().withdraw(1)¦send(new Wallet.Withdraw(1))»;
        ACTORS   | ctx.deliverTo(wallet).«send().tag(null)¦send(new Wallet.Tag(null))»;
        ACTORS   | ctx.deliverTo(wallet).send(new Wallet.Close());
        ACTORS   | ctx.deliverTo(wallet).send(new Wallet.Open());
        ACTORS   | ctx.deliverTo(wallet).send(new «WalletOp¦Wallet».Credit(1));
        ACTORS   | var safe = ctx.deliverTo(wallet); safe.CREDIT;
        ACTORS   | var safe = ctx.deliverTo(wallet)«.send()¦»; safe.«credit(1)¦send(new Wallet.Credit(1))»;
        ACTORS   | ctx.call(wallet, new «WalletOp¦Wallet».Credit(1));
        ACTORS   | ctx.call(wallet, FEE);
        ACTORS   | ctx.deliverTo(wallet).CREDIT; items.add(ONE.add(ONE)); order.prices().add(ONE);
        ACTORS   | ctx.deliverTo(wallet).CREDIT; paid.get(wallet).add(ONE); paid.forEach((key, list) -> list.add(ONE));
        ACTORS   | ctx.deliverTo(wallet).CREDIT; var wallet = new ArrayList<BigDecimal>(); wallet.add(ONE);
        ACTORS   | ctx.deliverTo(wallet).CREDIT; items.stream().reduce(ONE, BigDecimal::add).add(ONE);
        """.replace("WITHDRAW", "«withdraw(1)¦ask(new Wallet.Withdraw(1))»")
            .replace("CREDIT", "«send().credit(1)¦send(new Wallet.Credit(1))»")
            .lines()
            .toList();

    private static Result withRecords;

    @TempDir
    Path temp;

    private record Result(String saga, List<String> warnings) {
        List<String> transactionalSteps() {
            var steps = saga.split("SagaStep\\.step\\(", -1);
            return IntStream.range(0, STEPS.size())
                    .filter(at -> steps[at + 1].contains(".transactional()"))
                    .mapToObj(STEPS::get)
                    .toList();
        }
    }

    @BeforeAll
    static void compileWithRecords(@TempDir Path folder) {
        withRecords = resultOf(compile(Compiler.JAVAC, all(Style.RECORDS, folder), folder.resolve("out")));
    }

    @Test
    void theStepsWithRecordsCoverTransactionalStepsAndTheWarningsAboutRefusals() {

        assertThat(withRecords.transactionalSteps()).isNotEmpty().allMatch(each -> each.startsWith("ACTORS"));
        assertThat(String.join("\n", withRecords.warnings())).contains("Wallet can refuse");
    }

    @Test
    void theActorsMayBeCompiledWithTheSaga() {
        for (var compiler : Compiler.tried()) {
            assertSameAsWithRecords(compile(compiler, all(Style.METHODS, temp), temp.resolve(compiler.name())));
        }
    }

    @Test
    void theActorsMayHaveBeenCompiledEarlier() {
        var out = temp.resolve("out");
        compile(Compiler.JAVAC, actors(Style.METHODS, temp), out);

        // A full build reads the source of the actors, so an incremental one finds it on disk.
        assertSameAsWithRecords(compile(Compiler.JAVAC, saga(Style.METHODS, temp), out));
    }

    @Test
    void theRefsMayBeLeftFromABuildWithRecords() {
        var out = temp.resolve("out");
        compile(Compiler.JAVAC, actors(Style.RECORDS, temp), out);

        assertSameAsWithRecords(compile(Compiler.JAVAC, all(Style.METHODS, temp), out));
    }

    @Test
    void theActorsMayComeFromAnotherModule() {
        var results = Stream.of(Style.values())
                .map(style -> {
                    var library = temp.resolve(style + "/library");
                    var service = temp.resolve(style + "/service");
                    compile(Compiler.JAVAC, actors(style, library), library.resolve("out"));
                    return resultOf(compile(
                            Compiler.JAVAC, saga(style, service), service.resolve("out"), library.resolve("out")));
                })
                .toList();

        // Only its source shows that a handwritten record hides no code.
        assertThat(results.getFirst().transactionalSteps()).isNotEmpty().isSubsetOf(withRecords.transactionalSteps());
        assertThat(results.getFirst().saga().replace(".transactional()", ""))
                .isEqualTo(withRecords.saga().replace(".transactional()", ""));
        assertThat(results.getFirst().warnings()).isEqualTo(results.getLast().warnings());
    }

    private static void assertSameAsWithRecords(Compiled compiled) {
        var result = resultOf(compiled);
        assertThat(result.saga()).isEqualTo(withRecords.saga());
        assertThat(result.warnings()).containsExactlyElementsOf(withRecords.warnings());
    }

    private static Result resultOf(Compiled compiled) {
        return new Result(compiled.generated().getOrDefault("shop/SaleSaga.java", ""), Style.warnings(compiled));
    }

    private static List<Path> all(Style style, Path folder) {
        return Stream.concat(actors(style, folder).stream(), saga(style, folder).stream())
                .toList();
    }

    private static List<Path> actors(Style style, Path folder) {
        return new Sources(folder.resolve("src"))
                .add("bank/Wallet.java", style.render(ACTORS))
                .add("bank/Shops.java", style.render(HIDDEN_ACTOR))
                .files();
    }

    /** Each step also makes a delivery, so that an overlooked ask or send would make it transactional. */
    private static List<Path> saga(Style style, Path folder) {
        var steps = IntStream.range(0, STEPS.size())
                .mapToObj(at -> """
                    @Step(undo = "undo#") void step#(SaleContext ctx, StepId id) { ctx.deliverTo(house).send(FEE); BODY }
                    void undo#() {}
                    """.replace("#", String.valueOf(at)).replace("BODY", column(STEPS.get(at), 1)))
                .collect(Collectors.joining());
        return new Sources(folder.resolve("src"))
                .add("shop/Sale.java", style.render(SAGA.replace("STEPS", steps)))
                .files();
    }

    private static Compiled compile(Compiler compiler, List<Path> sources, Path out, Path... libraries) {
        var classPath = Stream.of(Compiler.libraries(), List.of(out), List.of(libraries))
                .flatMap(List::stream)
                .toList();
        var options = List.of("-g", "--allow-warnings");
        var compiled = compiler.compile(sources, out, classPath, List.of(new CastyProcessor()), options);
        assertThat(compiled.crash()).isEmpty();
        assertThat(compiled.errors()).isEmpty();
        return compiled;
    }

    private static String column(String row, int index) {
        return row.split("\\|", 2)[index].strip();
    }
}
