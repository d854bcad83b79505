package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks which sagas get the warning that they could end half done, and which receivers are generated for a step. */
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
        class Other {
            static int price() { return 1; }
            static void debit(ActorContext<?> ctx) {}
        }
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
            boolean isLarge() { return cents > 500; }
            void back() {}
            %s
        }
        """;

    /** The only warning, or {@code -} for none, and the steps. */
    private static final List<String> WARNINGS = """
        a has no undo method, and the saga can be canceled while it waits at go | @Step void a(BANK) { bank.pay(); } WAIT
        canceled while it waits at nap | @Step void a(CTX) { CALL } @Sleep java.time.Duration nap() { return null; }
        a has no undo method, and b can fail | @Step void a() { house.pay(); } @Step void b() { house.pay(); }
        a has no undo method, and b can fail | @Step void a(CTX) { CALL } @Step void b() { throw new StepRefusedException(""); }
        a has no undo method | @Step(undo = "back", when = "isLarge") void b() {} @Step void a(CTX) { CALL } WAIT
        a has no undo method, and c can fail | @Step(undo = "back") void b() {} @Step void a(CTX) { CALL } @Step void c(CTX) { CALL }
        - | @Step(undo = "back") void b() {} @Step void a(CTX) { CALL } WAIT
        - | @Step(pointOfNoReturn = true) void a(CTX) { CALL CALL } @Step void b(CTX) { CALL CALL } WAIT
        - | @Step void a() { cents = Other.price(); } @Step void b(CTX) { ctx.clock(); } WAIT
        - | @Step void a(@Provided String region) { cents = region.length(); } WAIT
        - | @Step void a(BANK) { bank.pay(); } @Step void b() {}
        a sends a message that Till can refuse | @Step void a(CTX) { till(ctx).send(new Pay()); }
        a sends a message that Till can refuse | @Step void a(CTX) { TillRef.of(ctx, 1).askAsync(new Pay()); }
        - | @Step void a(CTX) { till(ctx).send(new Note()); }
        - | @Step void a(CTX) { till(ctx).askAsync(new Pay()).join(); }
        a makes several calls, and has no undo | @Step void a(CTX) { CALL if (cents > 0) { CALL } }
        a makes several calls, and has no undo | @Step void a(CTX) { List.of(1, 2).forEach(each -> debit(ctx)); }
        - | @Step void a(CTX) { if (cents > 0) CALL else if (cents < 0) { CALL } else CALL }
        - | @Step void a(CTX) { if (cents > 0) { CALL return; } switch (cents) { case 0 -> CALL default -> CALL } }
        a has no undo method, and b can fail | @Step(optional = true) void a(CTX) { CALL } @Step void b(CTX) { CALL }
        - | @Step(optional = true) void a(BANK) { bank.pay(); } @Step void b(CTX) { CALL } @Step(optional = true) void c(CTX) { CALL }
        a uses a service and calls actors | @Step(undo = "back") void b() {} @Step void a(BANK, CTX) { bank.pay(); CALL }
        - | @Step(pointOfNoReturn = true) void a(BANK, CTX) { bank.pay(); CALL }
        a uses a service in a loop | UNDOABLE(@Provided Picky picky) { for (int i = 0; i < 2; i++) picky.pay(); }
        a uses a service in a loop | @Retry(abortOn = IllegalStateException.class) UNDOABLE() { while (cents-- > 0) { house.pay(); } }
        - | UNDOABLE(BANK) { for (int i = 0; i < 2; i++) bank.pay(); }
        - | UNDOABLE(@Provided Picky picky) { picky.pay(); picky.pay(); }
        - | UNDOABLE(@Provided Picky picky) { try { while (cents-- > 0) picky.pay(); } catch (StepRefusedException e) { back(); throw e; } }
        a makes several asks | UNDOABLE(CTX) { ASK ASK } // declares
        a makes several asks | UNDOABLE(CTX) { while (cents-- > 0) ASK } // declares
        - | UNDOABLE(CTX) { ASK ASK }
        - | UNDOABLE(CTX) { if (cents > 0) ASK else ASK } // declares
        - | UNDOABLE(CTX) { try { ASK ASK } catch (IllegalStateException e) { back(); throw e; } } // declares
        a asks an actor, and refund reverses | REFUNDED(CTX) { till(ctx).once("id").ask(new Pay()); } void refund(CTX) { CALL }
        - | REFUNDED(CTX) { SafeRef.of(ctx, 1).ask(new Note()); CALL } void refund(CTX) { CALL }
        no @OnResult method records | REFUNDED(CTX) { CALL CALL } void refund(CTX) { CALL CALL }
        - | REFUNDED(CTX) { CALL CALL } void refund(CTX) { for (int i = 0; i < cents; i++) CALL } // records
        a delivers a message that Till can refuse | UNDOABLE(CTX) { ctx.deliverTo(till(ctx)).send(new Pay()); }
        a delivers a message that Safe can refuse | UNDOABLE(CTX) { ctx.deliverTo(SafeRef.of(ctx, 1)).send(new Pay()); }
        - | UNDOABLE(CTX) { ctx.deliverTo(till(ctx)).send(new Note()); ctx.deliverTo(SafeRef.of(ctx, 1)).send(new Note()); }
        """.lines().toList();

    /** The receivers, or {@code -} if they are omitted, and the step. */
    private static final List<String> RECEIVERS = """
        TillRef.class | UNDOABLE(BANK, CTX) { CALL SafeRef.of(ctx, 1).ask(new Note()); }
        SafeRef.class, TillRef.class | UNDOABLE(BANK, CTX) { var safe = SafeRef.of(ctx, 1); TillRef till = till(ctx); NOTE(safe) NOTE(till) }
        - | UNDOABLE(CTX) { CALL }
        - | UNDOABLE(BANK, CTX) { CALL Other.debit(ctx); }
        - | UNDOABLE(BANK, CTX) { NOTE(till(ctx)) List.of(SafeRef.of(ctx, 1)).forEach(each -> { NOTE(each) }); }
        """.lines().toList();

    private static Compiled compiled;

    @BeforeAll
    static void compile(@TempDir Path temp) {
        var sources = new Sources(temp).add("shop/Shop.java", SHOP + sagas("W", WARNINGS) + sagas("R", RECEIVERS));
        compiled = Compiler.JAVAC.compile(
                sources.files(),
                temp.resolve("out"),
                Compiler.libraries(),
                List.of(new CastyProcessor()),
                List.of("-Xlint:-auxiliaryclass"));
        assertThat(compiled.errors()).allMatch(each -> each.contains("-Werror"));
    }

    private static String sagas(String table, List<String> rows) {
        var all = new StringBuilder();
        for (int at = 0; at < rows.size(); at++) {
            var steps = column(rows.get(at), 1);
            all.append(SAGA.formatted(steps.endsWith("// records") ? "cents++;" : "", steps)
                    .replace(
                            "@Saga",
                            steps.endsWith("// declares") ? "@Saga(refusals = IllegalStateException.class)" : "@Saga")
                    .replace("ASK", "SafeRef.of(ctx, 1).ask(new Pay());")
                    .replace("UNDOABLE", "@Step(undo = \"back\") void a")
                    .replace("REFUNDED", "@Step(undo = \"refund\") void a")
                    .replace("WAIT", "@Await void go(String go) {}")
                    .replace("CALL", "debit(ctx);")
                    .replaceAll("NOTE\\((\\S+)\\)", "ctx.deliverTo($1).send(new Note());")
                    .replace("BANK", "@Provided Bank bank")
                    .replace("CTX", "Job#Context ctx")
                    .replace("job#", "job" + table.toLowerCase(Locale.ROOT) + at)
                    .replace("#", table + at));
        }
        return all.toString();
    }

    private static String column(String row, int index) {
        return row.split("\\|", -1)[index].strip();
    }

    static IntStream warnings() {
        return IntStream.range(0, WARNINGS.size());
    }

    static IntStream receivers() {
        return IntStream.range(0, RECEIVERS.size());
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

    @ParameterizedTest
    @MethodSource("receivers")
    void aStepWithBothKindsOfWorkListsItsReceiversIfAllAreKnown(int row) {
        var actor = Objects.requireNonNull(compiled.generated().get("shop/JobR" + row + "Saga.java"));
        var receivers = Pattern.compile("\\.receivers\\((.*?)\\)").matcher(actor.replaceAll("\\s+", " "));

        assertThat(receivers.find() ? receivers.group(1) : "-").isEqualTo(column(RECEIVERS.get(row), 0));
    }
}
