package dev.casty.tests.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A keyed actor always exists: a message starts it, however its previous activation has ended. */
class KeyedLifecycleTest {

    @ParameterizedTest
    @EnumSource
    void aKeyIdentifiesOneActorOnAllNodesAndAcrossPassivation(Storage storage) {
        Nodes.run(storage, nodes -> {
            var ada = WalletRef.of(nodes.get(0), "ada");
            nodes.advanceSeconds(1);
            assertThat(nodes.starts().of("ada")).isZero();

            ada.ask(new Wallet.Add(1));
            WalletRef.of(nodes.get(1), "ada").ask(new Wallet.Add(2));
            nodes.advanceSeconds(5);

            assertThat(WalletRef.of(nodes.get(2), "ada").ask(new Wallet.History()))
                    .containsExactly(1, 2);
            assertThat(nodes.starts().of("ada")).isEqualTo(2);
            assertThat(ada.ask(new Wallet.Self())).isEqualTo(ada).hasSameHashCodeAs(ada);
        });
    }

    @ParameterizedTest
    @EnumSource
    void messagesBehindADeletionOrStopReachTheNextIncarnationInOrder(Storage storage) {
        Nodes.run(storage, nodes -> {
            for (int node = 0; node < 3; node++) {
                var wallet = WalletRef.of(nodes.get(node), "ada").ask(new Wallet.Self());
                wallet.send(new Wallet.Add(1));
                wallet.send(new Wallet.Close());
                wallet.send(new Wallet.Add(2));
                wallet.send(new Wallet.Add(3));
                wallet.send(new Wallet.Stop());
                wallet.send(new Wallet.Add(4));

                assertThat(wallet.ask(new Wallet.History())).containsExactly(2, 3, 4);
            }
        });
    }

    /** Refuses to exist. */
    @Actor
    @Durable
    @Keyed("phantom")
    @Prefix("Phantom")
    static final class Phantom {
        record Touch() {}

        int touches;

        Phantom(String name) {}

        @OnStart
        void start(PhantomContext ctx) {
            ctx.deleteState();
        }

        @On
        int touch(Touch touch) {
            return ++touches;
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = "REPLICAS") // where a message starts the actor without waiting in its cell
    void aMessageIsRejectedIfTheIncarnationThatItHasStartedEndsWithoutIt(Storage storage) {
        Nodes.run(storage, nodes -> {
            for (int node = 0; node < 3; node++) {
                var phantom = PhantomRef.of(nodes.get(node), "1");

                assertThatExceptionOfType(ActorStoppedException.class)
                        .isThrownBy(() -> phantom.ask(new Phantom.Touch()));
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void aRefOutlivesADeletionAndAStopFromOutside(Storage storage) {
        Nodes.run(storage, nodes -> {
            var refs = IntStream.range(0, 3)
                    .mapToObj(node -> WalletRef.of(nodes.get(node), "ada"))
                    .toList();
            for (var each : refs) {
                refs.getFirst().ask(new Wallet.Close());
                each.ask(new Wallet.Add(1));
                nodes.get(0).stop(refs.getFirst());

                assertThat(each.ask(new Wallet.History())).containsExactly(1);
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void anActorThatIsNotDurableStartsEmptyAfterItWasIdleOrGaveUp(Storage storage) {
        Nodes.run(storage, nodes -> {
            for (int node = 0; node < 3; node++) {
                var tally = TallyRef.of(nodes.get(node), 7);
                assertThat(tally.ask(new Tally.Next())).isEqualTo(1);
                assertThat(TallyRef.of(nodes.get(node + 1), 7).ask(new Tally.Next()))
                        .isEqualTo(2);

                assertThatThrownBy(() -> tally.ask(new Tally.Fail())).isInstanceOf(ActorFailedException.class);
                assertThat(tally.ask(new Tally.Next())).isEqualTo(1);

                tally.send(new Tally.Stop());
                assertThat(tally.ask(new Tally.Next())).isEqualTo(1);
                nodes.advanceSeconds(5);
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void anActorThatCannotStartFailsItsAsksInsteadOfStartingForever(Storage storage) {
        Nodes.run(storage, nodes -> {
            for (int node = 0; node < 3; node++) {
                var tally = TallyRef.of(nodes.get(node), -1);

                assertThatThrownBy(() -> tally.ask(new Tally.Next())).isInstanceOf(ActorStoppedException.class);
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void anActorStaysWhileItOwesAReplyAndDropsTheContinuationsOfAnEarlierIncarnation(Storage storage) {
        Nodes.run(storage, nodes -> {
            var tally = TallyRef.of(nodes.get(0), 7);
            tally.ask(new Tally.Next());
            assertThat(tally.ask(new Tally.Slow())).isEqualTo(3);
            assertThat(tally.ask(new Tally.Next())).isEqualTo(2);

            tally.ask(new Tally.Abandon());
            nodes.advanceSeconds(5);

            assertThat(nodes.starts().of("continuation")).isZero();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aWatcherIsNotifiedWhenTheIncarnationEnds(Storage storage) {
        Nodes.run(storage, nodes -> {
            var tally = TallyRef.of(nodes.get(0), 7);
            tally.ask(new Tally.Watch("ada"));
            nodes.advanceSeconds(5);
            assertThat(tally.ask(new Tally.Next())).isEqualTo(1);

            WalletRef.of(nodes.get(1), "ada").ask(new Wallet.Close());
            nodes.advanceSeconds(1);

            assertThat(tally.ask(new Tally.Next())).isEqualTo(3);
        });
    }

    @ParameterizedTest
    @EnumSource
    void deliveriesAndRemindersActivateAnActorFromItsNameAfterACrash(Storage storage) {
        Nodes.run(storage, nodes -> {
            var ada = WalletRef.of(nodes.get(0), "ada");
            ada.ask(new Wallet.AddLater(9, Duration.ofSeconds(12)));
            ada.ask(new Wallet.Pay(WalletRef.of(nodes.get(0), "b/ob"), 5));

            nodes.crash().run();
            nodes.advanceSeconds(20);
            long starts = nodes.starts().of("ada");

            assertThat(starts).isGreaterThan(1);
            assertThat(WalletRef.of(nodes.get(1), "ada").ask(new Wallet.History()))
                    .containsExactly(-5, 9);
            assertThat(WalletRef.of(nodes.get(2), "b/ob").ask(new Wallet.History()))
                    .containsExactly(5);
        });
    }

    @ParameterizedTest
    @EnumSource
    void theBookkeepingOfADeliveryDoesNotReviveADeletedActor(Storage storage) {
        Nodes.run(storage, nodes -> {
            var bob = WalletRef.of(nodes.get(0), "bob");
            WalletRef.of(nodes.get(0), "ada").ask(new Wallet.CloseOther(bob));

            nodes.advanceSeconds(30);

            assertThat(nodes.starts().of("bob")).isEqualTo(1);
            assertThat(WalletRef.find(nodes.get(1), "bob")).isEmpty();
        });
    }

    @Test
    void concurrentSendersLoseNothingWhileTheActorKeepsStopping() {
        int messages = 500;
        try (var system = ActorSystem.builder()
                .journal(new MemoryJournal())
                .provide(Starts.class, new Starts())
                .build()) {
            try (var senders = Executors.newVirtualThreadPerTaskExecutor()) {
                IntStream.range(0, 3)
                        .forEach(sender -> senders.execute(() -> {
                            for (int number = 0; number < messages; number++) {
                                var wallet = WalletRef.of(system, "ada");
                                wallet.send(new Wallet.Add(sender * messages + number));
                                wallet.send(new Wallet.Stop());
                            }
                        }));
            }

            var history = WalletRef.of(system, "ada").ask(new Wallet.History(), Duration.ofMinutes(1));

            assertThat(history.stream()
                            .collect(Collectors.groupingBy(each -> each / messages))
                            .values())
                    .hasSize(3)
                    .allSatisfy(
                            ofSender -> assertThat(ofSender).hasSize(messages).isSorted());
        }
    }

    @Test
    void aQueuedMessageSurvivesADeletionThatTheJournalRejects() {
        try (var local = Simulation.seeded(1, new MemoryJournal()).provide(Starts.class, new Starts())) {
            var wallet = WalletRef.of(local.system(), "ada");
            wallet.ask(new Wallet.Add(1));
            local.fillDisk(true);

            wallet.send(new Wallet.Close());
            var history = wallet.askAsync(new Wallet.History());

            assertThat(local.await(history)).containsExactly(1);
        }
    }
}
