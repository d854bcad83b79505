package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks which sagas get the warning that they could end half done. */
@Slow
class SagaWarningsTest {
    private static final String SHOP = """
        package shop;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import dev.casty.saga.*;
        import java.util.*;
        record Pay() {}
        record Note() {}
        @Actor @Durable @Keyed("till") final class Till {
            Till(int number) {}
            @On void pay(Pay pay, TillContext ctx) { decline(ctx); }
            @On void note(Note note) {}
            private void decline(TillContext ctx) { ctx.refuse(new IllegalStateException()); }
        }
        @Actor(refusals = IllegalStateException.class) @Durable @Keyed("safe") final class Safe {
            Safe(int number) {}
            @On void pay(Pay pay) { throw new IllegalStateException(); }
            @On void note(Note note) {}
        }
        interface Bank { void pay(); }
        class Picky { void pay() { throw new StepRefusedException("declined"); } }
        """;

    private static final String SAGA = """
        @Saga @Keyed("job#") abstract class Job# {
            final transient Bank house;
            int cents;
            Job#(int number, @Provided Bank injected) { house = injected; }
            @Start void begin(Long order) {}
            @OnResult(Till.class) void paid(Pay pay, Result<Void> result) { %s }
            private TillRef till(CTX) { return TillRef.of(ctx, 1); }
            private void debit(CTX) { ctx.call(till(ctx), new Pay()); }
            void back() {}
            %s
        }
        """;

    /** The only warning, or {@code -} for none, and the steps. */
    private static final List<String> WARNINGS = """
        - | @Step(pointOfNoReturn = true) void a(CTX) { CALL CALL } @Step void b(CTX) { CALL CALL } WAIT
        a sends a message that Till can refuse | @Step void a(CTX) { till(ctx).send(new Pay()); }
        a sends a message that Till can refuse | @Step void a(CTX) { TillRef.of(ctx, 1).askAsync(new Pay()); }
        - | @Step void a(CTX) { till(ctx).send(new Note()); }
        - | @Step void a(CTX) { till(ctx).askAsync(new Pay()).join(); }
        no @OnResult method records | REFUNDED(CTX) { CALL if (cents > 0) { CALL } } void refund(CTX) { CALL }
        no @OnResult method records | REFUNDED(CTX) { List.of(1, 2).forEach(each -> debit(ctx)); } void refund(CTX) { CALL }
        - | REFUNDED(CTX) { if (cents > 0) CALL else if (cents < 0) { CALL } else CALL } void refund(CTX) { CALL }
        - | REFUNDED(CTX) { if (cents > 0) { CALL return; } switch (cents) { case 0 -> CALL default -> CALL } } void refund(CTX) { CALL }
        a makes a once ask and a further request | REFUNDED(CTX) { while (cents-- > 0) ONCE } void refund(CTX) { CALL }
        - | REFUNDED(CTX) { if (cents > 0) ONCE else ONCE } void refund(CTX) { CALL }
        a makes both calls and deliveries | UNDOABLE(CTX) { CALL ctx.deliverTo(till(ctx)).send(new Note()); }
        a uses a service and calls actors | @Step(undo = "back") void b() {} @Step void a(BANK, CTX) { bank.pay(); CALL }
        - | @Step(pointOfNoReturn = true) void a(BANK, CTX) { bank.pay(); CALL }
        a uses a service in a loop | UNDOABLE(@Provided Picky picky) { for (int i = 0; i < 2; i++) picky.pay(); }
        a uses a service in a loop | @Retry(abortOn = IllegalStateException.class) UNDOABLE() { while (cents-- > 0) { house.pay(); } }
        - | UNDOABLE(BANK) { for (int i = 0; i < 2; i++) bank.pay(); }
        - | UNDOABLE(@Provided Picky picky) { picky.pay(); picky.pay(); }
        - | UNDOABLE(@Provided Picky picky) { try { while (cents-- > 0) picky.pay(); } catch (StepRefusedException e) { back(); throw e; } }
        - | REFUNDED(CTX) { SafeRef.of(ctx, 1).ask(new Note()); CALL } void refund(CTX) { CALL }
        no @OnResult method records | REFUNDED(CTX) { CALL CALL } void refund(CTX) { CALL CALL }
        - | REFUNDED(CTX) { CALL CALL } void refund(CTX) { for (int i = 0; i < cents; i++) CALL } // records
        a delivers a message that Till can refuse | UNDOABLE(CTX) { ctx.deliverTo(till(ctx)).send(new Pay()); }
        a delivers a message that Safe can refuse | UNDOABLE(CTX) { ctx.deliverTo(SafeRef.of(ctx, 1)).send(new Pay()); }
        - | UNDOABLE(CTX) { ctx.deliverTo(till(ctx)).send(new Note()); ctx.deliverTo(SafeRef.of(ctx, 1)).send(new Note()); }
        """.lines().toList();

    private static Compiled compiled;

    @BeforeAll
    static void compile(@TempDir Path temp) {
        var sources = new Sources(temp).add("shop/Shop.java", SHOP + sagas());
        compiled = Compiler.JAVAC.compile(
                sources.files(),
                temp.resolve("out"),
                Compiler.libraries(),
                List.of(new CastyProcessor()),
                List.of("-Xlint:-auxiliaryclass"));
        assertThat(compiled.errors()).allMatch(each -> each.contains("-Werror"));
    }

    private static String sagas() {
        var all = new StringBuilder();
        for (int at = 0; at < WARNINGS.size(); at++) {
            var steps = column(WARNINGS.get(at), 1);
            all.append(SAGA.formatted(steps.endsWith("// records") ? "cents++;" : "", steps)
                    .replace("ONCE", "till(ctx).once(\"id\").ask(new Pay());")
                    .replace("UNDOABLE", "@Step(undo = \"back\") void a")
                    .replace("REFUNDED", "@Step(undo = \"refund\") void a")
                    .replace("WAIT", "@Await void go(String go) {}")
                    .replace("CALL", "debit(ctx);")
                    .replace("BANK", "@Provided Bank bank")
                    .replace("CTX", "Job#Context ctx")
                    .replace("#", String.valueOf(at)));
        }
        return all.toString();
    }

    private static String column(String row, int index) {
        return row.split("\\|", -1)[index].strip();
    }

    static IntStream warnings() {
        return IntStream.range(0, WARNINGS.size());
    }

    @ParameterizedTest
    @MethodSource("warnings")
    void onlyASagaThatCouldEndHalfDoneGetsAWarning(int row) {
        long firstLine = SHOP.lines().count() + row * SAGA.lines().count();
        var expected = column(WARNINGS.get(row), 0);

        assertThat(compiled.diagnostics().stream()
                        .filter(each -> each.getLineNumber() > firstLine
                                && each.getLineNumber()
                                        <= firstLine + SAGA.lines().count())
                        .map(each -> each.getMessage(Locale.ROOT))
                        .filter(each -> each.contains("CASTY-0775")))
                .as(WARNINGS.get(row))
                .hasSize(expected.equals("-") ? 0 : 1)
                .allMatch(each -> each.contains(expected));
    }
}
