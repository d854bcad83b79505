package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Answers.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.depth.Slow;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A controller calls the operations of an injected ref, which is either real or a mock. */
@Slow
class OperationsTest {
    @RestController
    @TestComponent
    static class WalletController {
        private final WalletRef wallet;

        WalletController(WalletRef wallet) {
            this.wallet = wallet;
        }

        @GetMapping("/balance")
        long balance() {
            return wallet.balance();
        }

        @PostMapping("/deposit/{cents}")
        void deposit(@PathVariable("cents") long cents) {
            wallet.send().deposit(cents);
        }

        @PostMapping("/withdraw/{cents}")
        long withdraw(@PathVariable("cents") long cents) {
            return wallet.withdraw(cents);
        }

        @PostMapping("/withdraw-async/{cents}")
        CompletableFuture<Long> withdrawAsync(@PathVariable("cents") long cents) {
            return wallet.askAsync().withdraw(cents);
        }

        @PostMapping("/withdraw/{cents}/{id}")
        long withdrawOnce(@PathVariable("cents") long cents, @PathVariable("id") String id) {
            return wallet.once(id).withdraw(cents);
        }
    }

    @Actor(methods = true)
    @Prefix("Auditor")
    static final class Auditor {
        private final WalletRef wallet;

        Auditor(@Provided ObjectProvider<WalletRef> wallets) {
            wallet = wallets.getObject();
        }

        @On
        String report() {
            return wallet.balance() + " cents";
        }
    }

    @ImportAutoConfiguration({CastyAutoConfiguration.class, ProblemAutoConfiguration.class})
    static class Actors {
        final List<String> charges = new CopyOnWriteArrayList<>();

        @Bean
        Journal journal() {
            return new MemoryJournal();
        }

        @Bean
        Till.Bank bank() {
            return (customer, cents) -> {
                charges.add(customer + " " + cents);
                return "paid";
            };
        }

        @Bean
        WalletRef wallet(ActorSystem system) {
            return WalletRef.of(system, "ada");
        }
    }

    private static MvcTestResult post(MockMvcTester client, String path) {
        return client.post().uri(path).exchange(Duration.ofMinutes(1));
    }

    @Nested
    @WebMvcTest(properties = "casty.ask-timeout=1m")
    @ContextConfiguration(classes = {WalletController.class, Actors.class})
    @DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
    class WithTheActor {
        @Autowired
        MockMvcTester client;

        @Test
        void anOperationUsesItsProvidedBean(@Autowired Actors actors) {
            post(client, "/deposit/100");

            assertThat(post(client, "/withdraw/30")).hasBodyTextEqualTo("70");
            assertThat(post(client, "/withdraw-async/30")).hasBodyTextEqualTo("40");
            assertThat(actors.charges).containsExactly("ada 30", "ada 30");
        }

        @Test
        void aRefusalGetsItsStatusInEveryFormOfCall() {
            assertThat(post(client, "/withdraw/30")).hasStatus(HttpStatus.PAYMENT_REQUIRED);
            assertThat(post(client, "/withdraw-async/30")).hasStatus(HttpStatus.PAYMENT_REQUIRED);
            assertThat(post(client, "/withdraw/30/order-7")).hasStatus(HttpStatus.PAYMENT_REQUIRED);
        }

        @Test
        void aRepeatedIdWithdrawsOnceAndConflictsWithOtherArguments() {
            post(client, "/deposit/100");

            assertThat(post(client, "/withdraw/30/order-7")).hasBodyTextEqualTo("70");
            assertThat(post(client, "/withdraw/30/order-7")).hasBodyTextEqualTo("70");
            assertThat(post(client, "/withdraw/40/order-7")).hasStatus4xxClientError();
            assertThat(client.get().uri("/balance")).hasBodyTextEqualTo("70");
        }

        @Test
        void theRefIsProvidedToAnotherActor(@Autowired ActorSystem system, @Autowired WalletRef wallet) {
            wallet.deposit(100);

            assertThat(system.actor(AuditorRef.spec()).report()).isEqualTo("100 cents");
        }
    }

    @Nested
    @WebMvcTest
    @ContextConfiguration(classes = WalletController.class)
    class WithAMock {
        @Autowired
        MockMvcTester client;

        @MockitoBean(answers = RETURNS_DEEP_STUBS)
        WalletRef wallet;

        @Test
        void anOperationIsStubbedLikeAnyMethod() {
            when(wallet.balance()).thenReturn(42L);
            when(wallet.withdraw(50)).thenThrow(new Wallet.OverdraftException("only 42 cents are left"));

            assertThat(client.get().uri("/balance")).hasBodyTextEqualTo("42");
            assertThat(post(client, "/withdraw/50")).hasStatus(HttpStatus.PAYMENT_REQUIRED);
        }

        @Test
        void deepStubsCoverTheOtherFormsOfCall() {
            when(wallet.once("order-7").withdraw(30)).thenReturn(12L);
            when(wallet.askAsync().withdraw(40)).thenReturn(CompletableFuture.completedFuture(2L));

            assertThat(post(client, "/withdraw/30/order-7")).hasBodyTextEqualTo("12");
            assertThat(post(client, "/withdraw-async/40")).hasBodyTextEqualTo("2");
            post(client, "/deposit/100");
            verify(wallet.send()).deposit(100);
        }
    }
}
