package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.http.ResponseEntity;
import org.springframework.mock.web.MockServletContext;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;

/** Follows the refusals of real actors to a controller that has a catch-all exception handler. */
@Slow
class ActorRefusalsTest {
    private static final AnnotationConfigWebApplicationContext CONTEXT = new AnnotationConfigWebApplicationContext();

    private static ActorSystem system;
    private static MockMvcTester client;

    record Debit(boolean isDeclared) {}

    static final class OverdraftException extends RuntimeException {
        private static final long serialVersionUID = 1;

        OverdraftException(String message) {
            super(message);
        }
    }

    static final class FrozenException extends RuntimeException {
        private static final long serialVersionUID = 1;

        FrozenException(String message) {
            super(message);
        }
    }

    @Actor(refusals = OverdraftException.class)
    @Durable
    @Keyed("ledger")
    @Prefix("Ledger")
    static final class Ledger {
        long cents;

        Ledger(String owner) {}

        @On
        long debit(Debit debit, LedgerContext ctx) {
            if (debit.isDeclared()) {
                throw new OverdraftException("refused");
            }
            ctx.refuse(new FrozenException("refused"));
            return cents;
        }
    }

    @Saga
    @Keyed("payment")
    @Prefix("Payment")
    abstract static class Payment {
        Debit debit = new Debit(false);

        Payment(String id) {}

        @Start
        void begin(Debit ordered) {
            debit = ordered;
        }

        @Step
        void charge(PaymentContext ctx) {
            ctx.call(LedgerRef.of(ctx, "ada"), debit);
        }

        @OnResult(Ledger.class)
        void charged(Debit call, Result<Long> balance) {}
    }

    @RestController
    @EnableWebMvc
    @ImportAutoConfiguration(ProblemAutoConfiguration.class)
    static class Application {
        private final LedgerRef ledger = LedgerRef.of(system, "ada");

        @GetMapping("/ask/{declared}")
        long ask(@PathVariable("declared") boolean declared) {
            return ledger.ask(new Debit(declared));
        }

        @GetMapping("/async/{declared}")
        CompletableFuture<String> async(@PathVariable("declared") boolean declared) {
            return ledger.askAsync(new Debit(declared)).thenApply(String::valueOf);
        }

        @GetMapping("/join/{declared}")
        long join(@PathVariable("declared") boolean declared) {
            return ledger.askAsync(new Debit(declared)).join();
        }

        @GetMapping("/once/{declared}")
        long once(@PathVariable("declared") boolean declared) {
            return ledger.once("debit-" + declared).ask(new Debit(declared));
        }

        @GetMapping("/saga/{declared}")
        void saga(@PathVariable("declared") boolean declared) {
            var payment = PaymentRef.of(system, String.valueOf(declared));
            payment.ask(new Debit(declared));
            payment.ask(new GetResult());
        }

        @GetMapping("/unrelated")
        void unrelated() {
            throw new CompletionException(new FrozenException("not from an actor"));
        }

        @ExceptionHandler({OverdraftException.class, FrozenException.class})
        ResponseEntity<String> refused(RuntimeException e) {
            return ResponseEntity.status(422).body(e.getMessage());
        }

        @ExceptionHandler
        ResponseEntity<String> unexpected(Exception e) {
            return ResponseEntity.internalServerError().body(e + ", caused by " + e.getCause());
        }
    }

    @BeforeAll
    static void start() {
        system = ActorSystem.builder()
                .journal(new MemoryJournal())
                .askTimeout(Duration.ofMinutes(1))
                .build();
        CONTEXT.setServletContext(new MockServletContext());
        CONTEXT.register(Application.class);
        CONTEXT.refresh();
        client = MockMvcTester.from(CONTEXT);
    }

    @AfterAll
    static void stop() {
        CONTEXT.close();
        system.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ask", "async", "join", "once", "saga"})
    void aRefusalReachesItsHandlerWhetherOrNotItIsDeclaredOrRepeated(String route) {
        for (boolean isDeclared : new boolean[] {true, true, false, false}) {
            var response =
                    client.get().uri("/{route}/{declared}", route, isDeclared).exchange(Duration.ofMinutes(1));

            assertThat(response).hasBodyTextEqualTo("refused").hasStatus(422);
        }
    }

    @Test
    void theFailureOfAnUnrelatedFutureIsLeftToSpring() {
        assertThat(client.get().uri("/unrelated")).hasStatus(500);
    }
}
