package dev.casty.processor;

import static dev.casty.processor.SagaSchemaTest.saga;
import static dev.casty.processor.SchemaModule.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A saga follows its declarations and not the bodies of its methods. */
class SagaContractTest {
    private static final Pattern PROPERTY =
            Pattern.compile("(?<=\\.)(requests|with[A-Z]\\w*|pointOfNoReturn|transactional)");

    private static final String SALE = """
        @Saga(refusals = IllegalStateException.class) @Keyed("sale") abstract class Sale {
            Sale(int number) {}
            @Start void begin(Ping ping) {}
            @OnResult(Till.class) void paid(Till.Pay pay, dev.casty.Result<Void> result) {}
            void nothing() {}
            %s
        }
        @Actor @Durable @Keyed("till") final class Till {
            record Pay(long cents) {}
            Till(int number) {}
            @On void pay(Pay pay) {}
        }
        class Bank { static long pay() { return 1; } static void use(Ledger ledger) {} }
        record Client(String url) { void pay() {} long rate() { return 1; } }
        record Route(List<TillRef> tills) {}
        interface Ledger { void debit(); }
        interface Books { void debit(); record OfActors(dev.casty.ActorSystem system) implements Books { public void debit() {} } }
        record Facade(Ledger ledger) {}
        class Base<T> { T value; }
        class Gateway extends Base<dev.casty.ActorSystem> {}
        """;

    @TempDir
    Path temp;

    private String properties(String members) {
        var compiled = new SchemaModule(temp).compile(SALE.formatted(members), UPDATE);
        assertThat(compiled.errors()).isEmpty();
        return PROPERTY.matcher(compiled.generated().getOrDefault("shop/SaleSaga.java", ""))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "a b, a",
        "a:optional b, a",
        "a go:optional, a",
        "a:pointOfNoReturn:when=isBig b:when=isBig c, b",
        "a:pointOfNoReturn:retired b c, b"
    })
    void aStepThatALaterFailureCouldLeaveBehindIsRejected(String steps, String rejected) {
        assertThat(new SchemaModule(temp).check(saga(steps), UPDATE))
                .singleElement()
                .asString()
                .contains("[CASTY-0777] " + rejected + " has", "undo = ", "pointOfNoReturn = true");
    }

    @ParameterizedTest
    @CsvSource({
        "a:undo b:undo c:retired d e:optional f:optional",
        "a:pointOfNoReturn:when=isBig b:pointOfNoReturn c d:optional go"
    })
    void otherStepsNeedNoUndoMethod(String steps) {
        assertThat(new SchemaModule(temp).check(saga(steps), UPDATE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        @Step(undo = "nothing") void a(dev.casty.saga.StepId id) {}       | requests
        @Step(trustRefusal = true) void a(dev.casty.saga.StepId id) {}    | pointOfNoReturn
        @Step(optional = true) void a(SaleContext ctx) {}                 | withActors
        Route route; @Step void a() {}                                    | withActors pointOfNoReturn
        @Step void a(@Provided Gateway gateway) {}                        | withActors pointOfNoReturn
        @Step void a(@Provided Client client) {}                          | pointOfNoReturn
        @Step void a(@Provided dev.casty.ActorSystem system) {}           | withActors pointOfNoReturn
        @Step(undo = "nothing") void a(@Provided Client client) {}        | withService
        @Step(undo = "nothing") void a(@Provided Ledger ledger) {}        | withService withAbstractService
        @Step(undo = "nothing") void a(@Provided Facade facade) {}        | withService withAbstractService
        @Step(undo = "nothing") void a(@Provided Books books) {}          | withActors withService withAbstractService
        @Step void a(@Provided Client client) { client.pay(); }           | withUndeclaredRequest pointOfNoReturn
        @Step(pointOfNoReturn = true) void a(@Provided Client client) {}  | requests pointOfNoReturn
        @Step(pointOfNoReturn = true) void a(@Provided Till.Pay fee) {}   | pointOfNoReturn
        """)
    void declarationsDetermineTheGeneratedStep(String members, String expected) {
        assertThat(properties(members)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"Bank.pay();", "extracted();", "order.execute();"})
    void inlineExtractedAndHiddenBodiesGenerateTheSameStep(String body) {
        var members = """
            record Order() { void execute() { Bank.pay(); } }
            Order order;
            private void extracted() { Bank.pay(); }
            @Step void a() { %s }
            """;

        assertThat(properties(members.formatted(body))).isEqualTo("pointOfNoReturn");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                                   | order.cents()        | withActors transactional
        long execute() { return Bank.pay(); }                | order.execute()      | withActors
        public long cents() { return Bank.pay(); }           | order.cents()        | withActors
        Order { Bank.pay(); }                                | new Order(1).cents() | withActors
        public String toString() { return "" + Bank.pay(); } | "" + order           | withActors
        """)
    void aStepIsTransactionalOnlyIfItsRecordsHideNoCode(String code, String use, String expected) {
        var members = """
            record Order(long cents) { %s }
            Order order;
            @Step(optional = true) void a(SaleContext ctx) {
                var used = %s;
                ctx.call(TillRef.of(ctx, 1), new Till.Pay(1));
            }
            """;

        assertThat(properties(members.formatted(code, use))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a once ask and a further request | (SaleContext ctx, StepId id) { ONCE ONCE }
        a once ask and a further request | (SaleContext ctx, StepId id) { ONCE CALL }
        ''                               | (SaleContext ctx, StepId id) { ONCE }
        sends a message to a durable     | (@Provided Books books) { books.debit(); }
        ''                               | (@Provided Ledger ledger) { ledger.debit(); }
        ''                               | (@Provided Client client) { client.pay(); }
        ''                               | (SaleContext ctx) { CALL }
        """)
    void aShapeThatLeavesAFailedStepInDoubtIsReported(String warning, String step) {
        var source =
                SALE.formatted(("@Step(undo = \"refund\") void a" + step + " void refund(SaleContext ctx) { CALL }")
                        .replace("StepId", "dev.casty.saga.StepId")
                        .replace("ONCE", "TillRef.of(ctx, 1).once(id.toString()).ask(new Till.Pay(1));")
                        .replace("CALL", "ctx.call(TillRef.of(ctx, 1), new Till.Pay(1));"));

        assertThat(new SchemaModule(temp).remarks(source, UPDATE))
                .filteredOn(each -> each.contains("[CASTY-0775]"))
                .hasSize(warning.isEmpty() ? 0 : 1)
                .allMatch(each -> each.contains(warning));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | client.pay();              | @Provided Client client | client.pay();
        true  | long id = client.rate();   | @Provided Client client | client.pay();
        true  | Bank.use(ledger);          | @Provided Ledger ledger | Bank.use(ledger);
        true  | var _ = client.rate();     | @Provided Client client | var _ = client.rate();
        false | long rate = client.rate(); | @Provided Client client | long rate = client.rate();
        false | client.pay();              | SaleContext ctx         | ctx.call(TillRef.of(ctx, 1), new Till.Pay(-1));
        """)
    void aRequestBesideCallsIsReportedIfItsUndoMethodSeemsToReverseIt(
            boolean isReported, String use, String parameter, String undo) {
        var members = """
            @Step(undo = "refund") void a(SaleContext ctx, @Provided Client client, @Provided Ledger ledger) {
                %s
                ctx.call(TillRef.of(ctx, 1), new Till.Pay(1));
            }
            void refund(%s) { %s }
            """.formatted(use, parameter, undo);

        var remarks = new SchemaModule(temp).remarks(SALE.formatted(members), UPDATE);

        assertThat(String.join("", remarks).contains("makes a request to a service without a StepId"))
                .isEqualTo(isReported);
        assertThat(properties("@SuppressWarnings(\"CASTY-0775\") " + members).contains("withUndeclaredRequest"))
                .isEqualTo(isReported);
    }

    @Test
    void asksAndDeclaredRequestsNeedNoWarning() {
        var source = SALE.formatted("""
            @Step(undo = "refund") void a(SaleContext ctx) {
                for (int till = 0; till < 2; till++) TillRef.of(ctx, till).ask(new Till.Pay(1));
            }
            void refund(SaleContext ctx) { ctx.call(TillRef.of(ctx, 1), new Till.Pay(-1)); }
            @Step void b(SaleContext ctx, dev.casty.saga.StepId id, @Provided Bank bank) { refund(ctx); }
            """);

        assertThat(new SchemaModule(temp).remarks(source, UPDATE)).noneMatch(each -> each.contains("0775"));
    }

    /** The file is that of {@code a b:undo c d} with other defaults, under which steps needed no declaration. */
    @ParameterizedTest
    @CsvSource({"a:undo b:undo c:undo d", "a:pointOfNoReturn b:undo c d"})
    void aSagaWithUndeclaredStepsCanGetItsDeclarations(String declared) {
        var module = new SchemaModule(temp).release(saga("a:undo b:undo c:undo d"));
        Stream.of("runs a: step (undo)", "runs c: step (undo)", "UndoA", "UndoC", "(pointOfNoReturn)", ":defaults")
                .forEach(module::deleteLines);
        module.addLines("shop.JobSaga runs c: step (pointOfNoReturn)\n");

        assertThat(module.check(saga(declared), UPDATE, "--allow-warnings")).isEmpty();
        assertThat(module.check(saga(declared))).isEmpty();
    }

    @Test
    void aChangedBodyOfASharedConditionStaysAnError() {
        var module = new SchemaModule(temp);
        var source = saga("a:undo:when=isHuge go b:when=isHuge");
        assertThat(module.check(source, UPDATE)).isEmpty();

        assertThat(module.check(source.replace("5000", "6000"), UPDATE)).isNotEmpty();
    }
}
