package dev.casty.tests.modes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.tests.modes.Database.Mode;
import dev.casty.tests.modes.Database.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Switches modes at random while payments of every kind are under way. Each turn ends with a crash, which may come
 * before the new mode has finished starting. A client repeats its unanswered requests in the next turn.
 */
class SwitchingModesSeedsTest {
    private static final int PURSES = 4;
    private static final int TURNS = 5;
    private static final int MAX_PAYMENTS_PER_TURN = 12;

    private enum Kind {
        DELIVERY,
        REMINDER,
        CALL,
        /** A new purse pays, and deletes itself. */
        CLOSING
    }

    private record Payment(int number, Kind kind, String from, String to) {
        CompletableFuture<?> request(Turn turn) {
            var payer = turn.purse(from).once("payment-" + number);
            var payee = turn.purse(to);
            return switch (kind) {
                case DELIVERY -> payer.askAsync(new Purse.Pay(payee, number));
                case REMINDER -> payer.askAsync(new Purse.PayLater(payee, number, Duration.ofMinutes(30)));
                case CALL -> payer.askAsync(new Purse.PayByCall(payee, number));
                case CLOSING -> payer.askAsync(new Purse.PayAndClose(payee, number));
            };
        }
    }

    @Test
    void everyPaymentArrivesOnceAndInOrder() {
        Seeds.forEach(Depth.of(2, 6, 300), seed -> new Scenario(seed).run());
    }

    private static final class Scenario {
        private final SplittableRandom random;
        private final Database database;
        private final List<Payment> payments = new ArrayList<>();
        private final List<Payment> unanswered = new ArrayList<>();

        Scenario(long seed) {
            random = new SplittableRandom(seed);
            database = new Database(seed);
        }

        void run() {
            var mode = random.nextBoolean() ? Mode.PROCESS : Mode.CLUSTER;
            for (int turn = 0; turn < TURNS; turn++) {
                database.run(mode, this::payUntilCrash);
                mode = random.nextInt(4) == 0 ? mode : mode.other();
            }
            database.run(mode, turn -> {
                turn.settle();
                requestUnanswered(turn);
                turn.settle();
                assertThat(unanswered).isEmpty();
            });
            database.run(mode.other(), turn -> {
                turn.settle();
                IntStream.range(0, PURSES).forEach(each -> check("purse" + each, turn));
            });
            assertThat(database.keys().stream().map(key -> key.charAt(0)).distinct())
                    .as("the layouts of the states")
                    .hasSize(1);
        }

        private void payUntilCrash(Turn turn) {
            if (random.nextInt(3) > 0) {
                turn.settle();
            }
            requestUnanswered(turn);
            for (int left = random.nextInt(1, MAX_PAYMENTS_PER_TURN); left > 0; left--) {
                var payment = next();
                payments.add(payment);
                unanswered.add(payment);
                request(payment, turn);
                turn.advance(Duration.ofMillis(random.nextInt(6)));
            }
        }

        private Payment next() {
            int number = payments.size();
            var kind = Kind.values()[random.nextInt(Kind.values().length)];
            var from = kind == Kind.CLOSING ? "closing" + number : "purse" + random.nextInt(PURSES);
            return new Payment(number, kind, from, "purse" + random.nextInt(PURSES));
        }

        private void requestUnanswered(Turn turn) {
            List.copyOf(unanswered).forEach(each -> request(each, turn));
        }

        /** A reply during the simulation's shutdown comes after the crash, so the client doesn't get it. */
        private void request(Payment payment, Turn turn) {
            int turnsEnded = database.crashes();
            var _ = payment.request(turn).thenRun(() -> {
                if (database.crashes() == turnsEnded) {
                    unanswered.remove(payment);
                }
            });
        }

        private void check(String purse, Turn turn) {
            var statement = turn.read(purse);
            var incoming = payments.stream().filter(each -> each.to().equals(purse));
            assertThat(statement.received())
                    .as("the payments to %s", purse)
                    .containsExactlyInAnyOrderElementsOf(
                            incoming.map(Payment::number).toList());
            var calls = payments.stream().filter(each -> each.from().equals(purse) && each.kind() == Kind.CALL);
            assertThat(statement.confirmed())
                    .as("the results of the calls of %s", purse)
                    .containsExactlyInAnyOrderElementsOf(
                            calls.map(Payment::number).toList());
            for (int payee = 0; payee < PURSES; payee++) {
                var name = "purse" + payee;
                var sent = statement.sent().stream()
                        .filter(number -> payments.get(number).to().equals(name))
                        .toList();
                assertThat(turn.read(name).received().stream().filter(sent::contains))
                        .as("the order from %s to %s", purse, name)
                        .containsExactlyElementsOf(sent);
            }
        }
    }
}
