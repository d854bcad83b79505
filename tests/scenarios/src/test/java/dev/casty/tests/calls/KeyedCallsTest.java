package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.AskTimeoutException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.EventPosition;
import dev.casty.testkit.Simulation;
import dev.casty.tests.calls.Checkout.Then;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code once} and calls with keyed actors, which are passivated, stopped and deleted in between. */
class KeyedCallsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static void run(Storage storage, Consumer<Site> test) {
        Seeds.forEach(Depth.of(1, 2, 100), seed -> Site.run(storage, seed, test));
    }

    private static AccountRef account(Site site, String owner) {
        return AccountRef.of(site.system(), owner);
    }

    private static CheckoutRef checkout(Site site, String owner) {
        return CheckoutRef.of(site.system(), owner);
    }

    private static int deposit(Site site, String id, int cents) {
        return account(site, "ada").once(id).ask(new Account.Deposit(cents), TIMEOUT);
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS", "SHARED"})
    void anIdOutlivesPassivationFailoverAndDeletion(Storage storage) {
        run(storage, site -> {
            assertThat(deposit(site, "a", 10)).isEqualTo(10);
            assertThatThrownBy(() -> account(site, "ada").once("b").ask(new Account.Await(), Duration.ofSeconds(1)))
                    .isInstanceOf(AskTimeoutException.class);
            site.advance(Duration.ofSeconds(15));
            assertThat(deposit(site, "a", 10)).isEqualTo(10);
            site.crash(1);
            assertThat(deposit(site, "c", 5)).isEqualTo(15);
            assertThat(account(site, "ada").once("d").ask(new Account.Close(), TIMEOUT))
                    .isEqualTo(15);

            assertThat(deposit(site, "a", 10)).isEqualTo(10);
            assertThat(AccountRef.find(site.system(), "ada")).isEmpty();
            assertThat(deposit(site, "e", 1)).isOne();
            var account = account(site, "ada");
            assertThat(account.once("d").ask(new Account.Close())).isEqualTo(15);
            assertThat(account.once("b").ask(new Account.Await())).isEqualTo(15);
            assertThat(account.ask(new Account.Balance())).isOne();

            account.ask(new Account.Freeze());
            assertThat(account.once("f").ask(new Account.Withdraw(3), TIMEOUT))
                    .as("a stashed request goes to the next incarnation")
                    .isEqualTo(-3);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS", "SHARED"})
    void aCallTakesEffectOnceWhateverBecomesOfItsSender(Storage storage) {
        run(storage, site -> {
            checkout(site, "failing").ask(new Checkout.Pay(-1, Then.STAY));
            for (var then : Then.values()) {
                checkout(site, then.name()).once("a").ask(new Checkout.Pay(10, then));
            }
            site.crash(1);
            for (var then : Then.values()) {
                checkout(site, then.name()).once("a").ask(new Checkout.Pay(10, then), TIMEOUT);
            }
            site.advance(Duration.ofSeconds(45));

            for (var then : Then.values()) {
                assertThat(account(site, then.name()).ask(new Account.Balance()))
                        .as(then.name())
                        .isEqualTo(10);
                assertThat(checkout(site, then.name()).ask(new Checkout.Results()))
                        .as(then.name())
                        .isEqualTo(then == Then.DELETE ? List.of() : List.of("Done[reply=10]"));
            }
            assertThat(checkout(site, "failing").ask(new Checkout.Results())).containsExactly("Unknown[]");
            assertThat(account(site, "failing").ask(new Account.Balance()))
                    .as("only the compensation has taken effect")
                    .isOne();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS", "SHARED"})
    void aCompensationReachesAReceiverThatWasDeletedJustBeforeTheDeadline(Storage storage) {
        run(storage, site -> {
            checkout(site, "ada").ask(new Checkout.Pay(-1, Then.STAY));
            site.advance(Checkout.TIMEOUT.minusMillis(200));
            account(site, "ada").ask(new Account.Close());
            site.advance(Duration.ofSeconds(30));

            assertThat(account(site, "ada").ask(new Account.Balance())).isOne();
        });
    }

    @Test
    void aRequestWhoseWriteFailsIsRetriedAndEmitsItsEventOnce() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var account = AccountRef.of(simulation.system(), "ada");
            account.once("a").ask(new Account.Balance());
            assertThat(AccountRef.find(simulation.system(), "ada")).isPresent();
            var events = simulation.follow(account.events(EventPosition.START));
            simulation.fillDisk(true);
            var reply = account.once("b").askAsync(new Account.Deposit(10), TIMEOUT);
            simulation.advance(Duration.ofSeconds(10));
            assertThat(reply).isNotDone();
            simulation.fillDisk(false);

            assertThat(simulation.await(reply)).isEqualTo(10);
            assertThat(account.once("b").ask(new Account.Deposit(10))).isEqualTo(10);
            simulation.advance(Duration.ofSeconds(15));
            events.expect(new Account.Deposited(10));
            events.expectNothing(Duration.ofSeconds(15));
        });
    }
}
