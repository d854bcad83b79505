package dev.casty.tests.modes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.RequestConflictException;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Slow;
import dev.casty.tests.modes.Database.Mode;
import dev.casty.tests.modes.Database.Turn;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One process and a cluster continue from each other's states. The parameter is the mode that writes first. */
@Slow
class SwitchingModesTest {
    /** Falls due while nothing runs. */
    private static final Duration NEXT_TURN = Database.TURN.minusMinutes(5);

    private final Database database = new Database(1);

    /** Returns when the payment is committed, and before it is delivered. */
    private static int pay(Turn turn, String from, String to, int number) {
        return turn.purse(from).once("pay-" + number).ask(new Purse.Pay(turn.purse(to), number));
    }

    @ParameterizedTest
    @EnumSource
    void statesKeepTheKeysOfTheFirstModeAndNewStatesGetTheSame(Mode first) {
        database.run(first, turn -> pay(turn, "ada", "bob", 1));
        database.run(first.other(), turn -> {
            turn.settle();
            pay(turn, "ada", "eve", 2);
        });
        database.run(first, turn -> {
            turn.settle();
            assertThat(turn.read("ada").sent()).containsExactly(1, 2);
            assertThat(turn.read("bob").received()).containsExactly(1);
            assertThat(turn.read("eve").received()).containsExactly(2);
        });

        assertThat(database.keys())
                .containsExactly(first.key("purse-ada"), first.key("purse-bob"), first.key("purse-eve"));
    }

    @ParameterizedTest
    @EnumSource
    void keyedActorsAreFoundAndListedButNotCreatedByReading(Mode first) {
        database.run(first, turn -> turn.purse("ada").ask(new Purse.Credit(1)));

        database.run(first.other(), turn -> {
            turn.settle();
            turn.purse("bob").ask(new Purse.Credit(2));
            turn.read("eve");

            assertThat(PurseRef.all(turn.system())).containsExactlyInAnyOrder(turn.purse("ada"), turn.purse("bob"));
            assertThat(PurseRef.find(turn.system(), "ada")).contains(turn.purse("ada"));
            assertThat(PurseRef.find(turn.system(), "eve")).isEmpty();
        });

        assertThat(database.keys()).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void aRequestWithARefIsRecognizedInEitherMode(Mode first) {
        database.run(first, turn -> pay(turn, "ada", "bob", 1));
        database.run(first.other(), turn -> {
            turn.settle();
            assertThat(pay(turn, "ada", "bob", 2)).isEqualTo(2);
            assertThat(pay(turn, "ada", "bob", 1)).isEqualTo(1);
            assertThatThrownBy(() -> pay(turn, "ada", "eve", 1)).isInstanceOf(RequestConflictException.class);
        });
        database.run(first, turn -> {
            turn.settle();
            assertThat(pay(turn, "ada", "bob", 2)).isEqualTo(2);
            assertThat(turn.read("bob").received()).containsExactly(1, 2);
        });
    }

    @ParameterizedTest
    @EnumSource
    void remindersFireWithoutAMessage(Mode first) {
        for (var mode : List.of(first, first.other(), first)) {
            database.run(mode, turn -> {
                turn.settle();
                int number = turn.read("bob").received().size()
                        + turn.read("count").received().size();
                turn.purse("count").ask(new Purse.Credit(0));
                turn.purse("payer-" + number).ask(new Purse.PayLater(turn.purse("bob"), number, NEXT_TURN));
            });
        }

        database.run(first.other(), turn -> {
            turn.settle();
            assertThat(turn.read("bob").received()).containsExactly(0, 2, 4);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aDeletedActorCompletesItsDeliveriesAndDisappears(Mode first) {
        database.run(first, turn -> turn.purse("ada").ask(new Purse.PayAndClose(turn.purse("bob"), 1)));
        database.run(first.other(), turn -> {
            turn.settle();
            assertThat(turn.read("bob").received()).containsExactly(1);
            assertThat(PurseRef.find(turn.system(), "ada")).isEmpty();
            turn.purse("eve").ask(new Purse.PayAndClose(turn.purse("bob"), 2));
        });
        database.run(first, turn -> {
            turn.settle();
            assertThat(turn.read("bob").received()).containsExactly(1, 2);
            turn.advance(Duration.ofMinutes(15));
        });

        assertThat(database.keys()).containsExactly(first.key("purse-bob"));
    }

    @ParameterizedTest
    @EnumSource
    void aDeletedNameCanBeUsedAgainInTheOtherMode(Mode first) {
        database.run(first, turn -> {
            turn.purse("ada").ask(new Purse.Credit(1));
            turn.shop("Rome").ask(new Purse.Credit(1));
            turn.shop("Rome").ask(new Shop.Close());
        });
        database.run(first.other(), turn -> {
            turn.settle();
            turn.shop("Rome").ask(new Purse.Credit(2));
            turn.purse("ada").ask(new Purse.PayShop(turn.shop("Rome"), 3));
        });

        database.run(first, turn -> {
            turn.settle();
            assertThat(turn.read("ada").received()).containsExactly(1);
            assertThat(turn.shop("Rome").ask(new Shop.Read())).containsExactly("2 in Rome", "3 in Rome");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aDeliveryReachesANamedActorThatIsNotSpawnedAgain(Mode first) {
        database.run(first, turn -> {
            var withState = turn.shop("Rome");
            var withoutState = turn.shop("Oslo");
            withState.ask(new Purse.Credit(1));
            withoutState.ask(new Shop.Read());
            turn.purse("ada").send(new Purse.PayShop(withState, 2));
            turn.purse("ada").ask(new Purse.PayShop(withoutState, 3));
        });

        database.run(first.other(), turn -> {
            turn.settle();
            assertThat(turn.shop("Rome").ask(new Shop.Read())).containsExactly("1 in Rome", "2 in Rome");
            assertThat(turn.shop("Oslo").ask(new Shop.Read())).containsExactly("3 in Oslo");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aChildsReminderWakesItsParent(Mode first) {
        database.run(first, turn -> turn.shop("Rome").ask(new Shop.RefundLater(turn.purse("ada"), 1, NEXT_TURN)));
        database.run(first.other(), turn -> {
            turn.settle();
            assertThat(turn.read("ada").received()).containsExactly(1);
            turn.shop("Oslo").ask(new Shop.RefundLater(turn.purse("ada"), 2, NEXT_TURN));
        });

        database.run(first, turn -> {
            turn.settle();
            assertThat(turn.read("ada").received()).containsExactly(1, 2);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aNameWithAStateInBothModesIsReportedAndTheOthersContinue(Mode mode) {
        var other = new Database(2);
        database.run(
                Mode.PROCESS,
                turn -> List.of("ada", "both").forEach(each -> turn.purse(each).ask(new Purse.Credit(1))));
        other.run(
                Mode.CLUSTER,
                turn -> List.of("bob", "both").forEach(each -> turn.purse(each).ask(new Purse.Credit(2))));
        database.addAll(other);
        var before = database.open(open -> List.of(
                open.read("/purse-both").sequence(),
                open.read("shared:/purse-both").sequence()));

        for (var each : List.of(mode, mode.other())) {
            database.run(each, turn -> {
                turn.settle();
                assertThatThrownBy(() -> turn.purse("both").ask(new Purse.Credit(3)))
                        .hasStackTraceContaining("has two stored states")
                        .hasStackTraceContaining(" /purse-both")
                        .hasStackTraceContaining("shared:/purse-both");
                turn.purse("ada").ask(new Purse.Credit(4));
                turn.purse("bob").ask(new Purse.Credit(4));
            });
        }

        database.run(mode, turn -> {
            turn.settle();
            assertThat(turn.read("ada").received()).containsExactly(1, 4, 4);
            assertThat(turn.read("bob").received()).containsExactly(2, 4, 4);
        });
        assertThat(database.keys())
                .containsExactly("/purse-ada", "/purse-both", "shared:/purse-bob", "shared:/purse-both");
        assertThat(database.<List<Long>>open(open -> List.of(
                        open.read("/purse-both").sequence(),
                        open.read("shared:/purse-both").sequence())))
                .isEqualTo(before);
    }

    @Test
    void theLayoutOutlivesTheLastState() {
        database.run(Mode.PROCESS, turn -> turn.shop("Rome").ask(new Purse.Credit(1)));
        database.run(Mode.CLUSTER, turn -> turn.shop("Rome").ask(new Shop.Close()));
        assertThat(database.keys()).isEmpty();

        database.run(Mode.CLUSTER, turn -> {
            turn.settle();
            turn.purse("ada").ask(new Purse.Credit(2));
        });

        assertThat(database.keys()).containsExactly("/purse-ada");
    }

    private static ShopRef singleton(Turn turn) {
        return turn.system().actor("shop-Rome", ShopRef.spec("Rome").scope(ClusterScope.singleton()));
    }

    @Test
    void aProcessContinuesASingletonAndHandsItBack() {
        database.run(Mode.CLUSTER, turn -> singleton(turn).ask(new Purse.Credit(1)));
        database.run(Mode.PROCESS, turn -> {
            turn.shop("Rome").ask(new Purse.Credit(2));
            turn.purse("ada").ask(new Purse.PayShop(turn.shop("Rome"), 3));
        });

        database.run(Mode.CLUSTER, turn -> {
            turn.settle();
            assertThat(singleton(turn).ask(new Shop.Read())).containsExactly("1 in Rome", "2 in Rome", "3 in Rome");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aSingletonDoesNotStartEmptyIfAProcessHasWrittenItsName(Mode first) {
        database.run(first, turn -> turn.purse("ada").ask(new Purse.Credit(1)));
        database.run(Mode.PROCESS, turn -> turn.shop("Rome").ask(new Purse.Credit(2)));

        database.run(Mode.CLUSTER, turn -> {
            turn.settle();
            assertThatThrownBy(() -> singleton(turn).ask(new Shop.Read()))
                    .hasStackTraceContaining("because its state is stored as " + first.key("shop-Rome"));
        });
    }
}
