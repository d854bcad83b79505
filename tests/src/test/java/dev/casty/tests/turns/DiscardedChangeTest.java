package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.StepRefusedException;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A refusal that doesn't look like a rollback is logged if it discards a change. */
class DiscardedChangeTest {
    private static final String SECRET = "hunter2";

    static final class Denied extends RuntimeException {
        private static final long serialVersionUID = 1;

        Denied() {
            super("denied");
        }
    }

    record ByContext(boolean counts) {}

    record ByHandle() {}

    record ByStage(boolean isDeclared) {}

    record ByThrow() {}

    enum Effect {
        DELIVERY("a delivery or call"),
        REMINDER("a reminder"),
        EVENT("an event"),
        DELETION("its deletion");

        final String description;

        Effect(String description) {
            this.description = description;
        }
    }

    record AfterEffect(Effect effect) {}

    record Attempted() {}

    /** Has the actor refuse a delivery and a reminder, without any change. */
    record RefuseLater() {}

    record GetFailures() {}

    record Begin(boolean throwsRefusal, String article) {}

    @Actor(refusals = Denied.class)
    @Emits(Attempted.class)
    @Durable
    @Keyed("discarding_login")
    @Prefix("DiscardingLogin")
    static final class Login {
        String owner = "";
        int failedLogins;
        String lastGuess = "";

        Login(int number) {}

        private void count() {
            failedLogins++;
            lastGuess = SECRET;
        }

        @On
        void byContext(ByContext attempt, DiscardingLoginContext ctx) {
            if (attempt.counts()) {
                count();
            }
            ctx.refuse(new Denied());
        }

        @On
        void byHandle(ByHandle attempt, ReplyTo<String> replyTo) {
            count();
            replyTo.fail(new Denied());
        }

        @On
        CompletionStage<String> byStage(ByStage attempt) {
            count();
            return CompletableFuture.failedFuture(attempt.isDeclared() ? new Denied() : new IllegalStateException());
        }

        @On
        void byThrow(ByThrow attempt) {
            count();
            throw new Denied();
        }

        @On
        void afterEffect(AfterEffect attempt, DiscardingLoginContext ctx) {
            switch (attempt.effect()) {
                case DELIVERY -> ctx.deliverTo(DiscardingLoginRef.of(ctx, 0)).send(new GetFailures());
                case REMINDER -> ctx.remind("unlock", Duration.ofMinutes(1), new GetFailures());
                case EVENT -> ctx.emit(new Attempted());
                case DELETION -> ctx.deleteState();
            }
            ctx.refuse(new Denied());
        }

        @On
        void refuseLater(RefuseLater request, DiscardingLoginContext ctx) {
            ctx.deliverTo(ctx.self()).send(new ByContext(false));
            ctx.remind("attempt", Duration.ofMillis(1), new ByContext(false));
        }

        @On
        int failures(GetFailures query) {
            return failedLogins;
        }
    }

    @Saga
    @Keyed("discarding_order")
    @Prefix("DiscardingOrder")
    abstract static class Order {
        boolean throwsRefusal;
        String article = "";
        String missing = "";

        Order(int number) {}

        @Start
        void place(Begin begin) {
            throwsRefusal = begin.throwsRefusal();
            article = begin.article();
        }

        @Step
        void check(DiscardingOrderContext ctx) {
            missing = article;
            if (throwsRefusal) {
                throw new StepRefusedException("out of stock");
            }
            ctx.refuse(new Denied());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachHandlerIsLoggedOnceWithItsFieldsButWithoutTheirValues(boolean isDeclared) {
        var warnings = warningsOf(sim -> {
            for (int number = 1; number <= 2; number++) {
                var login = DiscardingLoginRef.of(sim.system(), number);
                var attempts = List.<CompletableFuture<?>>of(
                        login.askAsync(new ByContext(true)),
                        login.askAsync(new ByHandle()),
                        login.askAsync(new ByStage(isDeclared)));

                assertThat(login.ask(new GetFailures())).isZero();
                sim.runUntilIdle();
                assertThat(attempts).allMatch(CompletableFuture::isCompletedExceptionally);
            }
        });

        assertThat(warnings)
                .zipSatisfy(
                        List.of("ByContext", "ByHandle", "ByStage"),
                        (line, message) -> assertThat(line)
                                .startsWith("WARN")
                                .contains(message, "the field failedLogins and the field lastGuess", "return a result")
                                .doesNotContain(SECRET, "owner"));
    }

    @ParameterizedTest
    @EnumSource
    void aDiscardedEffectIsLoggedAlthoughNoFieldHasChanged(Effect effect) {
        assertThat(warningsOf(sim -> DiscardingLoginRef.of(sim.system(), 1).send(new AfterEffect(effect))))
                .singleElement()
                .asString()
                .contains("That affects " + effect.description + ".");
    }

    @Test
    void theRuntimesOwnBookkeepingIsNotLoggedAsAChange() {
        try (var log = new CapturedLog()) {
            Simulation.run(1, new MemoryJournal(), sim -> {
                DiscardingLoginRef.of(sim.system(), 1).send(new RefuseLater());
                DiscardingOrderRef.of(sim.system(), 1).ask(new Begin(true, ""));
                sim.advance(Duration.ofSeconds(1));
            });
            assertThat(log.lines())
                    .anyMatch(line -> line.contains("ByContext"))
                    .noneMatch(line -> line.contains("has rolled back a change"));
        }
    }

    @Test
    void aRefusalWithoutAChangeAndAThrownRefusalAreNotLogged() {
        assertThat(warningsOf(sim -> {
                    var login = DiscardingLoginRef.of(sim.system(), 1);
                    login.send(new ByContext(false));
                    login.send(new ByThrow());
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedStepIsLoggedOnce(boolean throwsRefusal) {
        var warnings = warningsOf(sim -> Stream.of(1, 2)
                .forEach(number -> DiscardingOrderRef.of(sim.system(), number).ask(new Begin(throwsRefusal, SECRET))));

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("That affects the field missing.", "RunCheck")
                .doesNotContain(SECRET);
    }

    /** Runs a program, which must stay healthy. */
    private static List<String> warningsOf(Consumer<Simulation> program) {
        try (var log = new CapturedLog()) {
            Simulation.run(1, new MemoryJournal(), sim -> {
                program.accept(sim);
                sim.advance(Duration.ofSeconds(1));
                assertThat(sim.system().health().reasons()).isEmpty();
            });
            return log.lines().stream()
                    .filter(line -> line.contains("has rolled back a change"))
                    .toList();
        }
    }
}
