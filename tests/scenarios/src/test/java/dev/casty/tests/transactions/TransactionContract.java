package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.casty.RequestConflictException;
import dev.casty.tests.transactions.Account.Balance;
import dev.casty.tests.transactions.Account.Credit;
import dev.casty.tests.transactions.Account.Debit;
import dev.casty.tests.transactions.Account.How;
import dev.casty.tests.transactions.Account.Misbehave;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionAbortedException;
import dev.casty.transaction.TransactionBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests transactions without faults, on every kind of storage. The accounts 1 to 4 start with 100 cents. */
abstract class TransactionContract {
    abstract void deploy(Consumer<Deployment> test);

    private void test(Consumer<Deployment> test) {
        deploy(app -> {
            IntStream.rangeClosed(1, 4).forEach(each -> app.account(each).ask(new Credit(100)));
            test.accept(app);
        });
    }

    private static TransactionBuilder over(Deployment app, int... numbers) {
        return app.system()
                .transaction(IntStream.of(numbers).mapToObj(app::account).toList());
    }

    /** The credit comes first, so that a refusal has something to undo. */
    private static Function<Transaction, Long> transfer(Deployment app, int from, int to, long cents) {
        return tx -> {
            app.account(to).within(tx).ask(new Credit(cents));
            return app.account(from).within(tx).ask(new Debit(cents));
        };
    }

    private static List<Long> bookings(Deployment app, int number) {
        return app.account(number).history().stream()
                .map(each -> each.event().cents())
                .toList();
    }

    @Test
    void statesRowsAndEventsChangeTogether() {
        test(app -> {
            long left = over(app, 3, 1, 2, 7).call(tx -> {
                long balance = app.account(3).within(tx).ask(new Debit(35));
                app.account(1).within(tx).ask(new Credit(10));
                app.account(7).within(tx).ask(new Credit(20));
                assertThat(app.account(1).within(tx).ask(new Credit(5))).isEqualTo(115);
                return balance;
            });

            assertThat(left).isEqualTo(65);
            assertThat(app.balances(1, 2, 3, 7)).containsExactly(115L, 100L, 65L, 20L);
            assertThat(AccountRef.view(app.system()).stream()
                            .map(each -> each.row().balance()))
                    .containsExactlyInAnyOrder(115L, 100L, 65L, 100L, 20L);
            assertThat(bookings(app, 1)).containsExactlyInAnyOrder(100L, 10L, 5L);
            app.account(7).ask(new Credit(1));
            app.restart().run();
            assertThat(app.balances(1, 2, 3, 7)).containsExactly(115L, 100L, 65L, 21L);
        });
    }

    @Test
    void aQuerySeesEverythingThatTheParticipantsHaveHandled() {
        test(app -> {
            List<IntPredicate> queries = List.of(
                    number -> AccountRef.view(app.system()).balance(number).count() == 1,
                    number -> AccountRef.view(app.system()).balance(number).stream()
                                    .count()
                            == 1,
                    number -> AccountRef.find(app.system(), number).isPresent(),
                    number -> AccountRef.all(app.system()).anyMatch(app.account(number)::equals),
                    number -> !bookings(app, number).isEmpty());
            for (var query : queries) {
                int number = 10 + queries.indexOf(query);
                over(app, 1, number).run(tx -> assertThat(query.test(number)).isFalse());

                app.account(number).send(new Credit(number));

                over(app, 1, number).run(tx -> assertThat(query.test(number)).isTrue());
            }
        });
    }

    @Test
    void aRepetitionWhoseQueryLeadsToOtherAsksChangesNothing() {
        test(app -> {
            Runnable welcome = () -> over(app, 7, 8).once("welcome").run(tx -> {
                int number = AccountRef.find(app.system(), 7).isEmpty() ? 7 : 8;
                app.account(number).within(tx).ask(new Credit(5));
            });
            welcome.run();

            assertThatThrownBy(welcome::run).isInstanceOf(RequestConflictException.class);
            assertThat(app.balances(7, 8)).containsExactly(5L, 0L);
        });
    }

    @Test
    void aBlockWithAQueryCanBeRepeatedAndSeesOnlyCommittedChanges() {
        test(app -> {
            Function<Transaction, Long> block = tx -> {
                transfer(app, 1, 2, 10).apply(tx);
                return AccountRef.view(app.system()).balance(110).count();
            };

            assertThat(over(app, 1, 2, 3).once("pay").call(block)).isZero();
            assertThat(over(app, 1, 2, 3).once("pay").call(block)).isOne();
            assertThat(app.balances(1, 2)).containsExactly(90L, 110L);
        });
    }

    @Test
    void anAbortUndoesEveryParticipant() {
        test(app -> {
            assertThat(catchThrowableOfType(
                                    InsufficientFunds.class,
                                    () -> over(app, 1, 7).call(transfer(app, 1, 7, 130)))
                            .missing)
                    .isEqualTo(30);
            assertThatThrownBy(() -> over(app, 1, 2).run(tx -> {
                        transfer(app, 1, 2, 10).apply(tx);
                        throw new ArithmeticException("of the block");
                    }))
                    .isExactlyInstanceOf(ArithmeticException.class);
            assertThatThrownBy(() -> over(app, 1, 2).run(tx -> {
                        app.account(1).within(tx).ask(new Debit(60));
                        try {
                            app.account(1).within(tx).ask(new Debit(60));
                        } catch (InsufficientFunds caught) {
                            // The transaction is aborted nonetheless.
                        }
                    }))
                    .isInstanceOf(InsufficientFunds.class);

            assertThat(app.balances(1, 2, 7)).containsExactly(100L, 100L, 0L);
            assertThat(AccountRef.view(app.system()).count()).isEqualTo(4);
            assertThat(over(app, 1, 2).call(transfer(app, 1, 2, 1))).isEqualTo(99);
            assertThat(bookings(app, 2)).containsExactlyInAnyOrder(100L, 1L);
        });
    }

    @Test
    void effectsFollowOnlyACommit() {
        test(app -> {
            assertThatThrownBy(() -> over(app, 1, 2).run(tx -> {
                        app.account(1).within(tx).ask(new Account.Notify(7));
                        app.account(2).within(tx).ask(new Debit(101));
                    }))
                    .isInstanceOf(InsufficientFunds.class);
            over(app, 3, 4).run(tx -> {
                app.account(3).within(tx).ask(new Account.Notify(8));
                app.account(4).within(tx).ask(new Debit(1));
            });

            app.await().accept(() -> app.balances(3, 8).equals(List.of(101L, 2L)));
            assertThat(app.balances(1, 7)).containsExactly(100L, 0L);
        });
    }

    @Test
    void aDeletionIsPartOfTheTransaction() {
        test(app -> {
            assertThatThrownBy(() -> over(app, 1, 2).run(tx -> {
                        app.account(1).within(tx).ask(new Account.Close());
                        app.account(2).within(tx).ask(new Debit(101));
                    }))
                    .isInstanceOf(InsufficientFunds.class);
            assertThatThrownBy(() -> over(app, 1).run(tx -> {
                        app.account(1).within(tx).ask(new Account.Close());
                        app.account(1).within(tx).ask(new Credit(1));
                    }))
                    .isInstanceOf(TransactionAbortedException.class)
                    .hasMessageContaining("has deleted its state");
            Consumer<Transaction> close = tx -> {
                long rest = app.account(1).within(tx).ask(new Balance());
                app.account(2).within(tx).ask(new Credit(rest));
                app.account(1).within(tx).ask(new Account.Close());
            };

            over(app, 1, 2).once("close").run(close);
            over(app, 1, 2).once("close").run(close);

            assertThat(AccountRef.view(app.system()).count()).isEqualTo(3);
            assertThat(app.balances(1, 2)).containsExactly(0L, 200L);
        });
    }

    @Test
    void aRepetitionGetsTheSameResultAndChangesNothing() {
        test(app -> {
            assertThat(over(app, 1, 2).once("a").call(transfer(app, 2, 1, 60))).isEqualTo(40);
            assertThat(over(app, 1, 2).once("a").call(transfer(app, 2, 1, 60))).isEqualTo(40);
            app.restart().run();
            assertThat(over(app, 2, 1, 3).once("a").call(transfer(app, 2, 1, 60)))
                    .isEqualTo(40);

            assertThatThrownBy(() -> over(app, 1, 2).once("a").call(transfer(app, 2, 1, 5)))
                    .isInstanceOf(RequestConflictException.class);
            assertThatThrownBy(() -> over(app, 2, 3).once("a").call(transfer(app, 2, 3, 60)))
                    .isInstanceOf(RequestConflictException.class);
            assertThatThrownBy(() -> over(app, 2, 3, 4).once("a").call(transfer(app, 4, 3, 60)))
                    .as("the id is stored only at a participant that this run doesn't ask")
                    .isInstanceOf(RequestConflictException.class);
            assertThat(app.balances(1, 2, 3, 4)).containsExactly(160L, 40L, 100L, 100L);
        });
    }

    @Test
    void aRefusalIsRepeatedAlthoughItsReasonIsGone() {
        test(app -> {
            Consumer<Transaction> twice = tx -> {
                app.account(4).within(tx).ask(new Debit(10));
                app.account(3).within(tx).ask(new Debit(70));
                app.account(3).within(tx).ask(new Debit(70));
            };
            Runnable check = () -> {
                assertThatThrownBy(() -> over(app, 1, 2).once("a").call(transfer(app, 1, 2, 130)))
                        .isInstanceOf(InsufficientFunds.class)
                        .hasMessage("short by 30");
                assertThatThrownBy(() -> over(app, 3, 4).once("b").run(twice))
                        .isInstanceOf(InsufficientFunds.class)
                        .hasMessage("short by 40");
            };
            check.run();
            app.account(1).ask(new Credit(100));
            app.account(3).ask(new Credit(100));
            check.run();
            app.account(4).ask(new Debit(100)); // which would now be the first to refuse
            app.restart().run();
            check.run();

            assertThat(app.balances(1, 2, 3, 4)).containsExactly(200L, 100L, 200L, 0L);
        });
    }

    @Test
    void anUndeclaredRefusalIsRepeated() {
        test(app -> {
            var runs = new AtomicInteger();
            Runnable check =
                    () -> assertThatThrownBy(() -> over(app, 1, 2).once("a").run(tx -> {
                                app.account(1).within(tx).ask(new Debit(100));
                                runs.incrementAndGet();
                                app.account(2).within(tx).ask(new Account.Misbehave(Account.How.REFUSE));
                            }))
                            .isInstanceOf(TransactionAbortedException.class)
                            .hasRootCauseMessage("no");
            check.run();
            app.account(1).ask(new Debit(1)); // which would now refuse the first ask
            check.run();

            assertThat(runs).hasValueGreaterThan(1);
            assertThat(app.balances(1, 2)).containsExactly(99L, 100L);
        });
    }

    @Test
    void aRepetitionTakesTheSameWayToItsRefusal() {
        test(app -> {
            Consumer<Transaction> translating = tx -> {
                long before = app.account(1).within(tx).ask(new Balance())
                        + app.account(2).within(tx).ask(new Balance());
                try {
                    app.account(1).within(tx).ask(new Debit(101));
                } catch (InsufficientFunds e) {
                    throw new IllegalArgumentException("had " + before, e);
                }
            };
            Consumer<Transaction> refusing = tx -> {
                if (app.account(3).within(tx).ask(new Balance()) < 101) {
                    throw new InsufficientFunds(1);
                }
                app.account(3).within(tx).ask(new Debit(101));
            };
            for (int run = 0; run < 2; run++) {
                assertThatThrownBy(() -> over(app, 1, 2).once("a").run(translating))
                        .hasMessage("had 200");
                assertThatThrownBy(() -> over(app, 3).once("b").run(refusing)).isInstanceOf(InsufficientFunds.class);
                IntStream.rangeClosed(1, 3).forEach(each -> app.account(each).ask(new Credit(50)));
            }

            assertThat(app.balances(1, 2, 3)).containsOnly(200L);
        });
    }

    @Test
    void aRepetitionWithFewerAsksOrAnotherOutcomeIsAConflict() {
        test(app -> {
            Function<List<Integer>, Consumer<Transaction>> basket = prices ->
                    tx -> prices.forEach(each -> transfer(app, 1, 2, each).apply(tx));
            Consumer<Transaction> overLimit = basket.apply(List.of(10)).andThen(tx -> {
                throw new InsufficientFunds(1);
            });
            assertThatThrownBy(() -> over(app, 1, 2).once("refused").run(basket.apply(List.of(60, 70))))
                    .isInstanceOf(InsufficientFunds.class);
            assertThatThrownBy(() -> over(app, 1, 2).once("limit").run(overLimit))
                    .isInstanceOf(InsufficientFunds.class);
            over(app, 1, 2).once("one").run(basket.apply(List.of(10)));
            over(app, 1, 2).once("two").run(basket.apply(List.of(10, 20)));

            Map.of(
                            "refused",
                            basket.apply(List.of(60)),
                            "limit",
                            basket.apply(List.of(10)),
                            "one",
                            overLimit,
                            "two",
                            basket.apply(List.of(10)))
                    .forEach((id, block) -> assertThatThrownBy(
                                    () -> over(app, 1, 2).once(id).run(block))
                            .as(id)
                            .isInstanceOf(RequestConflictException.class));
            assertThatThrownBy(() -> app.account(1).once("refused").ask(new Debit(60)))
                    .as("a plain request must not get the reply of a handler that was rolled back")
                    .isInstanceOf(RequestConflictException.class);
            assertThat(app.balances(1, 2)).containsExactly(60L, 140L);
        });
    }

    @Test
    void aHandlerThatFailsOrCannotAnswerAtOnceChangesNothing() {
        test(app -> {
            for (var how : How.values()) {
                for (boolean isOnce : List.of(false, true)) {
                    int number = 10 + 2 * List.of(How.values()).indexOf(how) + (isOnce ? 1 : 0);
                    var plain = over(app, 1, number);
                    assertThatThrownBy(() -> (isOnce ? plain.once(how.name()) : plain).run(tx -> {
                                app.account(1).within(tx).ask(new Debit(1));
                                app.account(number).within(tx).ask(new Misbehave(how));
                            }))
                            .as("%s", how)
                            .isInstanceOf(TransactionAbortedException.class)
                            .cause()
                            .hasMessageMatching("a bug|no|.* was asked in a transaction, where a handler must not .*");
                    assertThat(app.balances(1, number, 99)).containsExactly(100L, 0L, 0L);
                }
            }
        });
    }

    @Test
    void misuseGetsAClearErrorAndChangesNothing() {
        test(app -> {
            var one = app.account(1);
            var two = app.account(2);
            assertThatThrownBy(() -> over(app, 1).call(transfer(app, 2, 1, 5)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("tx_account-2 is not a participant");
            assertThatThrownBy(() -> over(app, IntStream.range(0, 101).toArray()))
                    .hasMessageContaining("1 to 100 participants");
            assertThatThrownBy(() -> over(app, 1, 2).run(tx -> {
                        one.within(tx).ask(new Debit(5));
                        over(app, 2).run(inner -> two.within(inner).ask(new Credit(5)));
                    }))
                    .hasMessageContaining("can't be nested");
            List<Runnable> outside = List.of(
                    () -> two.ask(new Credit(5)),
                    () -> two.send(new Credit(5)),
                    () -> two.once("a").askAsync(new Credit(5)).join());
            outside.forEach(each -> assertThatThrownBy(() -> over(app, 1, 2).run(tx -> {
                        one.within(tx).ask(new Debit(5));
                        each.run();
                    }))
                    .hasMessageContainingAll("Account.Credit was not sent", "ref.within(tx)"));
            var leaked = over(app, 1).call(tx -> tx);
            assertThatThrownBy(() -> one.within(leaked).ask(new Credit(5))).hasMessageContaining("only in its block");

            assertThat(app.balances(1, 2)).containsExactly(100L, 100L);
        });
    }

    @Test
    void aBlockThatRunsTooLongReleasesItsParticipants() {
        test(app -> {
            assertThatThrownBy(() -> over(app, 1, 2)
                            .timeout(Duration.ofMillis(300))
                            .run(tx -> {
                                transfer(app, 1, 2, 5).apply(tx);
                                app.sleep().accept(Duration.ofMillis(700));
                            }))
                    .isInstanceOf(TransactionAbortedException.class)
                    .hasMessageContaining("timeout");

            assertThat(app.balances(1, 2)).containsExactly(100L, 100L);
        });
    }
}
