package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the actor, the diagram and the warnings that the processor produces for a saga. */
@Slow
class SagaTest {

    @TempDir
    Path temp;

    private Compiled compile(String members) {
        var sources = new Sources(temp).add("shop/Job.java", """
            package shop;
            import dev.casty.annotation.*;
            import dev.casty.saga.*;
            import java.lang.annotation.*;
            @Saga(refusals = IllegalStateException.class) @Keyed("job") abstract class Job {
                @Retention(RetentionPolicy.RUNTIME) @interface Named { String value(); }
                Job(int number, @Provided @Named("house") Runnable house) {}
                @Start void begin(Long cents) {}
                void back() {}
                %s
            }
            """.formatted(members));
        return Compiler.JAVAC.compile(
                sources.files(),
                temp.resolve("out"),
                Compiler.libraries(),
                List.of(new CastyProcessor()),
                List.of("-Acasty.print=diagram"));
    }

    private static String actor(Compiled compiled) {
        assertThat(compiled.problems()).isEmpty();
        return compiled.generated().getOrDefault("shop/JobSaga.java", "").replaceAll("\\s+", " ");
    }

    private static List<String> messages(Compiled compiled) {
        return compiled.diagnostics().stream()
                .map(each -> each.getMessage(Locale.ROOT))
                .toList();
    }

    @Test
    void theActorGetsTheRefusalsAndTheAnnotationsAndNamesOfProvidedParameters() {
        var actor = actor(compile("""
            @Step(undo = "cancel") void book(@Provided @Named("${trial}") Runnable bank, @Provided Runnable live) {}
            void cancel(@Provided @Named("real") Runnable bank) {}
            """));

        assertThat(actor)
                .contains(
                        "@Actor( refusals = IllegalStateException.class )",
                        "@Job.Named(\"house\") Runnable house",
                        "@Job.Named(\"${trial}\") Runnable bank,",
                        "@Provided Runnable live,",
                        "@Job.Named(\"real\") Runnable bank_2",
                        "this.book(bank_0, live_1)",
                        "this.cancel(bank_2)");
    }

    @Test
    void aViewCanReadTheStatusThroughAnAbstractMethod() {
        var actor = actor(compile("""
            record Row(String step) {}
            abstract SagaStatus progress();
            @View Row row() { return new Row(progress().step()); }
            @Step(undo = "back") void note() {}
            """));

        assertThat(actor)
                .contains(
                        "SagaStatus progress() { return SagaProgress.statusOf(sagaProgress); }",
                        "sagaUsesStepIds() { return false; }");
    }

    @Test
    void aDeliveredMessageIsRetriedWithoutALimitUnlessItsAwaitMethodSetsOne() {
        var actor = actor(compile("""
            @Await void plain(String message) {}
            @Await @Retry(maxBackoff = "1s") void quick(Integer message) {}
            @Await @Retry(maxAttempts = 5) void limited(Boolean message) {}
            """));

        assertThat(List.of("Start", "Cancel", "Abort", "AwaitPlain", "AwaitQuick"))
                .allMatch(each -> actor.contains("maxAttempts = Retry.UNLIMITED ) SagaStatus saga" + each));
        assertThat(actor).contains("maxBackoff = \"1s\"", "maxAttempts = 5 ) SagaStatus sagaAwaitLimited");
    }

    @Test
    void theDiagramShowsThatAFailurePastThePointOfNoReturnWaitsForAnOperator() {
        var compiled = compile(
                "@Step(undo = \"back\") void hold() {} @Step(pointOfNoReturn = true) void pay(StepId id) {} @Step void"
                        + " mail() {}");

        assertThat(String.join("\n", messages(compiled)))
                .contains(
                        "s_pay[\"pay (point of no return)\"]",
                        "s_pay -.->|failed without effect| u_hold",
                        "s_pay -.->|may have taken effect| operator",
                        "s_mail -.->|refused| operator([waits for an operator])")
                .doesNotContain("s_mail -.->|refused| u_hold");
    }

    @Test
    void aStepThatMakesBothCallsAndDeliveriesGetsAWarning() {
        var compiled = compile("""
            @Actor @Durable @Keyed("till") @Prefix("Till") static final class Till {
                Till(int number) {}
                @On void add(Long cents) {}
            }
            @OnResult(Till.class) void added(Long cents, dev.casty.Result<Void> result) {}
            @Step(undo = "back") void hold(JobContext ctx) { ctx.call(TillRef.of(ctx, 1), 5L); }
            @Step void pay(JobContext ctx) { hold(ctx); ctx.deliverTo(TillRef.of(ctx, 2)).send(5L); }
            """);

        assertThat(messages(compiled))
                .filteredOn(each -> each.contains("CASTY-"))
                .singleElement()
                .asString()
                .contains("CASTY-0775", "pay makes both calls and deliveries");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 | .once(id.toString()) | ''
        1 | ''                   | ''
        1 | .once(id.toString()) | till.ask(3L);
        """)
    void aTransactionMustBeIdempotentAndTheOnlyRequestOfItsStep(int warnings, String once, String other) {
        var compiled = compile("""
            @Actor @Durable @Keyed("till") @Prefix("Till") static final class Till {
                Till(int number) {}
                @On void add(Long cents) {}
            }
            @Step(undo = "back") void pay(JobContext ctx, StepId id) {
                var till = TillRef.of(ctx, 1);
                ctx.system().transaction(till)%s.run(tx -> { till.within(tx).ask(1L); till.within(tx).ask(2L); });
                %s
            }
            """.formatted(once, other));

        assertThat(messages(compiled))
                .filteredOn(each -> each.contains("CASTY-"))
                .hasSize(warnings)
                .allMatch(each -> each.contains("pay runs a transaction"));
    }
}
