package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A step saves a commit only if the processor can prove that it takes effect through calls and deliveries alone. */
class TransactionalStepTest {
    private static final String SAGA = """
        package shop;
        import static shop.Services.*;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import dev.casty.saga.StepId;
        import java.time.*;
        import java.util.*;
        @Saga @Keyed("sale") abstract class Sale {
            record Begin() {}
            static final int FEE = 1;
            static final Duration DEADLINE = Duration.ofDays(1);
            static final List<String> SHARED = new ArrayList<>();
            static final Wrapper WRAPPER = new Wrapper(new Bank());
            final Bank house;
            final Clock time;
            transient Bank cached = new Bank();
            List<String> trail = new ArrayList<>();
            Sale(int number, @Provided Bank house, @Provided Clock time) { this.house = house; this.time = time; }
            @Start void begin(Begin begin) {}
            @OnResult(Till.class) void paid(Till.Pay pay, Result<Void> result) {}
            private void pay(SaleContext context) { context.call(till(context), new Till.Pay(FEE)); }
            private TillRef till(SaleContext context) { return TillRef.of(context, 1); }
            private void indirectly() { this.charge(); }
            private void charge() { house.charge(); }
            %s
        }
        @Actor @Durable @Keyed("till") final class Till {
            record Pay(long cents) {}
            Till(int number) {}
            @On void pay(Pay pay) {}
        }
        class Bank { void charge() {} }
        record Wrapper(Bank bank) {}
        class Services {
            static final int LIMIT = 5;
            static final Bank CENTRAL = new Bank();
            static void post() {}
            static void debit(ActorContext<?> ctx) {}
        }
        """;

    /** Whether it is transactional, the parameters after the context, and the body. */
    private static final List<String> STEPS = """
        true  |                         | ctx.call(TillRef.of(ctx, 1), new Till.Pay(FEE));
        true  |                         | pay(ctx);
        true  | , StepId id             | pay(ctx);
        false |                         | ctx.call(TillRef.of(ctx, 1), new Till.Pay(Math.abs(FEE)));
        false | , StepId id             | pay(ctx); trail.add(id + " " + DEADLINE + Services.LIMIT + LIMIT);
        false | , @Provided Clock clock | pay(ctx); trail.add(clock.instant() + " " + time.instant());
        true  |                         | ctx.deliverTo(till(ctx)).send(new Till.Pay(1));
        true  |                         | var safe = ctx.compensate(till(ctx)); safe.send(new Till.Pay(1));
        false |                         | if (trail.isEmpty()) throw new IllegalStateException(); pay(ctx);
        false |                         | trail.add("done");
        false |                         | till(ctx).ask(new Till.Pay(1));
        false |                         | TillRef.of(ctx, 1).send(new Till.Pay(1));
        false | , @Provided Bank bank   | bank.charge(); ctx.refuse(new IllegalStateException());
        false | , @Provided Bank bank   | pay(ctx);
        false |                         | pay(ctx); indirectly();
        false |                         | pay(ctx); Optional.of(1).ifPresentOrElse(one -> {}, this::charge);
        false |                         | pay(ctx); this.cached.charge();
        false |                         | pay(ctx); SHARED.add("done");
        false |                         | pay(ctx); WRAPPER.bank().charge();
        false |                         | pay(ctx); Services.CENTRAL.charge();
        false |                         | pay(ctx); CENTRAL.charge();
        false |                         | pay(ctx); post();
        false |                         | pay(ctx); new Bank().charge();
        false |                         | pay(ctx); java.nio.file.Files.delete(null);
        false |                         | pay(ctx); till(ctx).askAsync(new Till.Pay(1));
        false |                         | var plain = till(ctx); ctx.deliverTo(plain); plain.send(new Till.Pay(1));
        false |                         | Services.debit(ctx);
        """.lines().toList();

    @TempDir
    Path temp;

    @Test
    void theParametersAndTheBodyOfAStepDecide() {
        var methods = IntStream.range(0, STEPS.size())
                .mapToObj(at -> "@Step(optional = true) void step%d(SaleContext ctx %s) throws Exception { %s }"
                        .formatted(at, column(at, 1), column(at, 2)))
                .collect(Collectors.joining("\n"));
        var sources = new Sources(temp).add("shop/Sale.java", SAGA.formatted(methods));

        var compiled = Compiler.JAVAC.compile(
                sources.files(),
                temp.resolve("out"),
                Compiler.libraries(),
                List.of(new CastyProcessor()),
                List.of("-Xlint:-auxiliaryclass", "--allow-warnings"));

        assertThat(compiled.errors()).isEmpty();
        var steps = compiled.generated().getOrDefault("shop/SaleSaga.java", "").split("SagaStep\\.step\\(", -1);
        assertThat(IntStream.range(0, STEPS.size())
                        .filter(at -> steps[at + 1].contains(".transactional()"))
                        .mapToObj(STEPS::get))
                .containsExactlyElementsOf(
                        STEPS.stream().filter(each -> each.startsWith("true")).toList());
    }

    private static String column(int step, int index) {
        return STEPS.get(step).split("\\|", -1)[index].strip();
    }
}
