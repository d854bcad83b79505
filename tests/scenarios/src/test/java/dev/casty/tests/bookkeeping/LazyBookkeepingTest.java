package dev.casty.tests.bookkeeping;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.util.HashMap;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Checks that confirmations and closings share the entries of real changes, and leave nothing behind. */
@Slow
class LazyBookkeepingTest {
    private static final int WALLETS = 50;

    private final RecordingJournal journal = new RecordingJournal();

    private static WalletRef wallet(Simulation simulation, long id) {
        return WalletRef.of(simulation.system(), id);
    }

    private StateParts partsOf(WalletRef wallet) {
        return journal.partsOf(wallet.path());
    }

    private static long sequenceOf(StateParts sender) {
        return sender.outbox().sequences().iterator().next().id();
    }

    /** Makes each wallet pay a stranger about once a second. */
    private static void payStrangers(Simulation simulation, int payments) {
        var random = new SplittableRandom(simulation.seed());
        for (int payment = 0; payment < payments; payment++) {
            wallet(simulation, random.nextInt(WALLETS)).ask(new Wallet.Pay(WALLETS + random.nextInt(WALLETS)));
            wallet(simulation, WALLETS + random.nextInt(WALLETS)).ask(new Wallet.Pay(random.nextInt(WALLETS)));
            simulation.advance(ofMillis(1_000 / WALLETS));
        }
    }

    @Test
    void busyActorsWriteNoEntryForBookkeeping() {
        Simulation.run(1, journal, simulation -> {
            payStrangers(simulation, 1_500);

            assertThat(journal.changesOf("")).hasSize(4 * 1_500);
        });
    }

    @Test
    void theEntriesOfABusyActorRarelyOverflowItsRow() {
        journal.snapshotThresholdBytes = 512;
        Simulation.run(1, journal, simulation -> {
            payStrangers(simulation, 1_000);

            var tails = new HashMap<String, Integer>();
            int overflows = 0;
            for (var each : journal.writes) {
                if (each.kind() == Entry.Kind.SNAPSHOT) {
                    tails.put(each.key(), each.bytes());
                } else if (tails.merge(each.key(), each.bytes(), Integer::sum) > 1_024) {
                    overflows++;
                }
            }
            assertThat(journal.writes).hasSize(4 * 1_000);
            assertThat(overflows).isLessThan(journal.writes.size() / 100);
        });
    }

    @Test
    void aBusySenderKeepsItsWakeTimeAndIsNeverWoken() {
        Simulation.run(1, journal, simulation -> {
            for (int payment = 0; payment < 30; payment++) {
                wallet(simulation, 0).ask(new Wallet.Pay(1 + payment));
                for (int change = 0; change < 4; change++) {
                    simulation.advance(ofMillis(250));
                    wallet(simulation, 0).ask(new Wallet.Change(1));
                    wallet(simulation, 1 + payment).ask(new Wallet.Change(1));
                }
            }
            assertThat(journal.changesOf(wallet(simulation, 0).path()).stream().skip(5))
                    .noneMatch(each -> each.wakeMillis() == WakeTime.NEVER);

            simulation.advance(ofSeconds(9));
            assertThat(journal.changesOf(wallet(simulation, 0).path()).getLast().wakeMillis())
                    .isEqualTo(WakeTime.NEVER);
            assertThat(journal.woken).isEmpty();
        });
    }

    @Test
    void anIsolatedTransferTakesFiveEntriesAndLeavesNothing() {
        Simulation.run(1, journal, simulation -> {
            wallet(simulation, 1).ask(new Wallet.Pay(2));
            long sequence = sequenceOf(partsOf(wallet(simulation, 1)));
            simulation.advance(ofSeconds(9));

            assertThat(partsOf(wallet(simulation, 1)).outbox().sequences()).isEmpty();
            assertThat(partsOf(wallet(simulation, 2)).marks().last(sequence)).isZero();
            simulation.advance(ofMinutes(5));
            assertThat(journal.writes).hasSize(5);
            assertThat(journal.woken).isEmpty();
        });
    }

    @Test
    void aSteadyPairKeepsItsSequence() {
        Simulation.run(1, journal, simulation -> {
            for (int payment = 0; payment < 100; payment++) {
                wallet(simulation, 1).ask(new Wallet.Pay(2));
                wallet(simulation, 1).ask(new Wallet.Change(1));
                simulation.advance(ofSeconds(1));
            }

            var sequence = sequenceOf(partsOf(wallet(simulation, 1)));
            assertThat(partsOf(wallet(simulation, 2)).marks().last(sequence)).isGreaterThanOrEqualTo(99);
        });
    }

    @Test
    void aClosingIsAcknowledgedOnlyOnceItIsDurable() {
        Simulation.run(1, journal, simulation -> {
            wallet(simulation, 1).ask(new Wallet.Pay(2));
            long sequence = sequenceOf(partsOf(wallet(simulation, 1)));
            for (int change = 0; change < 3; change++) {
                simulation.advance(ofSeconds(1));
                wallet(simulation, 1).ask(new Wallet.Change(1));
            }
            assertThat(partsOf(wallet(simulation, 2)).marks().last(sequence)).isOne();
            assertThat(partsOf(wallet(simulation, 1)).outbox().sequences()).hasSize(1);

            simulation.crash();
            simulation.advance(ofSeconds(11));

            assertThat(partsOf(wallet(simulation, 2)).marks().nextExpiryMillis())
                    .as("the new activation can't rule out a copy, so the mark is closed but kept")
                    .isNotEqualTo(WakeTime.NEVER);
            assertThat(partsOf(wallet(simulation, 1)).outbox().sequences()).isEmpty();
            assertThat(wallet(simulation, 2).ask(new Wallet.Balance())).isOne();
        });
    }

    @Test
    void aFailedHandlerDoesNotUndoAClosing() {
        Simulation.run(1, journal, simulation -> {
            wallet(simulation, 1).ask(new Wallet.Pay(2));
            long sequence = sequenceOf(partsOf(wallet(simulation, 1)));
            simulation.advance(ofSeconds(1));
            wallet(simulation, 1).ask(new Wallet.Change(1));
            simulation.advance(ofSeconds(1));

            wallet(simulation, 2).send(new Wallet.Fail());
            simulation.advance(ofSeconds(20));

            assertThat(partsOf(wallet(simulation, 2)).marks().last(sequence)).isZero();
            assertThat(partsOf(wallet(simulation, 1)).outbox().sequences()).isEmpty();
        });
    }

    @Test
    void aSenderClosesItsChannelsBeforeItIsPassivated() {
        Simulation.run(1, journal, simulation -> {
            var payer = simulation.system().actor("payer", PayerRef.spec().passivateAfter(ofSeconds(1)));
            payer.ask(new Wallet.Pay(1));
            simulation.advance(ofMillis(100));
            payer.ask(new Wallet.Pay(2));
            simulation.advance(ofSeconds(3));

            assertThat(journal.partsOf("/payer").outbox().sequences()).isEmpty();
            assertThat(journal.changesOf("/payer").getLast().wakeMillis()).isEqualTo(WakeTime.NEVER);
            simulation.advance(ofMinutes(1));
            assertThat(journal.reads).doesNotHaveDuplicates();
            payer.ask(new Wallet.Pay(1));
            assertThat(journal.reads).as("it was passivated").last().isEqualTo("/payer");
        });
    }

    @Test
    void aLeavingNodeDoesNotWaitForClosingsThatReceiversHoldBack() {
        ClusterSimulation.runWithSharedJournal(1, 2, cluster -> {
            cluster.advance(ofSeconds(10));
            for (int payer = 0; payer < 20; payer++) {
                WalletRef.of(cluster.node(0), payer).ask(new Wallet.Pay(100 + payer));
                cluster.advance(ofMillis(30));
                WalletRef.of(cluster.node(0), payer).ask(new Wallet.Change(1));
            }
            var before = cluster.now();

            cluster.leave(1);

            assertThat(cluster.now().minus(before)).isLessThan(ofSeconds(4));
        });
    }

    @Test
    void aDeliveryToTheActorItselfIsClosedInOneEntry() {
        Simulation.run(1, journal, simulation -> {
            wallet(simulation, 1).ask(new Wallet.Pay(1));
            simulation.advance(ofMinutes(1));

            assertThat(journal.writes).hasSize(3);
            assertThat(partsOf(wallet(simulation, 1)).outbox().sequences()).isEmpty();
            assertThat(partsOf(wallet(simulation, 1)).marks().nextExpiryMillis())
                    .isEqualTo(WakeTime.NEVER);
        });
    }
}
