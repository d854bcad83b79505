package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The processor determines whether a step takes effect through actors, externally, or in both ways. */
class SagaReachTest {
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

    /** The reach, the parameters after the context, and the body. */
    private static final List<String> STEPS = """
        ACTORS   |                         | ctx.call(TillRef.of(ctx, 1), new Till.Pay(Math.abs(FEE)));
        ACTORS   | , StepId id             | pay(ctx); trail.add(id + " " + DEADLINE + Services.LIMIT + LIMIT);
        ACTORS   | , @Provided Clock clock | pay(ctx); trail.add(clock.instant() + " " + time.instant());
        ACTORS   |                         | ctx.deliverTo(till(ctx)).send(new Till.Pay(1));
        ACTORS   |                         | var safe = ctx.compensate(till(ctx)); safe.send(new Till.Pay(1));
        ACTORS   |                         | if (trail.isEmpty()) throw new IllegalStateException(); pay(ctx);
        NONE     |                         | trail.add("done");
        EXTERNAL |                         | till(ctx).ask(new Till.Pay(1));
        EXTERNAL |                         | TillRef.of(ctx, 1).send(new Till.Pay(1));
        EXTERNAL | , @Provided Bank bank   | bank.charge(); ctx.refuse(new IllegalStateException());
        BOTH     | , @Provided Bank bank   | pay(ctx);
        BOTH     |                         | pay(ctx); indirectly();
        BOTH     |                         | pay(ctx); Optional.of(1).ifPresentOrElse(one -> {}, this::charge);
        BOTH     |                         | pay(ctx); this.cached.charge();
        BOTH     |                         | pay(ctx); SHARED.add("done");
        BOTH     |                         | pay(ctx); WRAPPER.bank().charge();
        BOTH     |                         | pay(ctx); Services.CENTRAL.charge();
        BOTH     |                         | pay(ctx); CENTRAL.charge();
        BOTH     |                         | pay(ctx); post();
        BOTH     |                         | pay(ctx); new Bank().charge();
        BOTH     |                         | pay(ctx); java.nio.file.Files.delete(null);
        BOTH     |                         | pay(ctx); till(ctx).askAsync(new Till.Pay(1));
        BOTH     |                         | var plain = till(ctx); ctx.deliverTo(plain); plain.send(new Till.Pay(1));
        BOTH     |                         | Services.debit(ctx);
        """.lines().toList();

    @TempDir
    Path temp;

    @Test
    void theParametersAndTheBodyOfAStepDetermineItsReach() {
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
                List.of("-Xlint:-auxiliaryclass"));

        assertThat(compiled.errors()).isEmpty();
        var reaches = Pattern.compile("Reach\\.(\\w+)")
                .matcher(compiled.generated().getOrDefault("shop/SaleSaga.java", ""))
                .results()
                .map(each -> each.group(1))
                .toList();
        assertThat(IntStream.range(0, reaches.size())
                        .mapToObj(at -> STEPS.get(at).replace(column(at, 0), reaches.get(at))))
                .containsExactlyElementsOf(STEPS);
    }

    private static String column(int step, int index) {
        return STEPS.get(step).split("\\|", -1)[index].strip();
    }
}
