package dev.casty.tests.transactions.contention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionAbortedException;
import dev.casty.transaction.TransactionBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The interleavings that a {@link Rush} rarely reaches. Each commit takes a second of virtual time. */
class SlowCommitsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MOMENT = Duration.ofMillis(100);
    private static final Purse.Book CREDIT = new Purse.Book(1, "", Purse.Echo.NONE);

    private boolean refusesNext;

    @Actor
    @Durable
    @Keyed("tx_alarm")
    @Prefix("Alarm")
    static final class Alarm {
        record Arm() {}

        record Disarm() {}

        record Ring() {}

        /** Not a field of the instance, which would then be replaced after an abort. */
        private static volatile Runnable cancelTimer = () -> {};

        boolean isArmed;

        Alarm(int number) {}

        @On
        void arm(Arm arm, AlarmContext ctx) {
            isArmed = true;
            cancelTimer = ctx.schedule(Duration.ofSeconds(10), new Ring())::cancel;
        }

        @On
        void disarm(Disarm disarm) {
            isArmed = false;
            cancelTimer.run();
        }

        @On
        void ring(Ring ring, AlarmContext ctx) {
            PurseRef.of(ctx, 0).send(CREDIT);
        }
    }

    /** Refuses outdated entries, as PostgreSQL does. */
    private final class RefusingJournal extends ForwardingJournal implements CommitJournal {
        private final OpenJournal storage;

        RefusingJournal(OpenJournal storage) {
            super(storage);
            this.storage = storage;
        }

        @Override
        public void commit(Commit commit) {
            if (refusesNext
                    || commit.entries().stream()
                            .anyMatch(each -> each.isOutdated().getAsBoolean())) {
                refusesNext = false;
                commit.receipt().failed(new JournalException("refused"));
            } else {
                commit.submitTo(storage);
            }
        }
    }

    @Test
    void aRefusedCommitCancelsNoTimer() {
        simulate((sim, purses) -> {
            var alarm = AlarmRef.of(sim.system(), 0);
            alarm.ask(new Alarm.Arm());
            refusesNext = true;

            assertThatThrownBy(() -> sim.system()
                            .transaction(alarm)
                            .run(tx -> alarm.within(tx).ask(new Alarm.Disarm())))
                    .isInstanceOf(TransactionAbortedException.class);
            sim.advance(Duration.ofMinutes(1));

            assertThat(purses.get(0).ask(new Purse.Read()).balance()).isEqualTo(2);
        });
    }

    @Test
    void anAbortAfterThePrepareSparesTheEarlierCommit() {
        simulate((sim, purses) -> {
            var first = queueCredits(sim, purses);
            var second = sim.system()
                    .transaction(purses.get(0), purses.get(1))
                    .once("second")
                    .timeout(MOMENT);

            assertThatThrownBy(() -> second.run(tx -> purses.get(0).within(tx).ask(CREDIT)))
                    .isInstanceOf(TransactionAbortedException.class);

            assertThat(sim.await(first)).isEqualTo(true);
        });
    }

    @Test
    void aFailureThatMayRestOnARefusedCommitIsRetried() {
        simulate((sim, purses) -> {
            var _ = queueCredits(sim, purses);
            var second = sim.system().transaction(purses.get(1), purses.get(2)).once("second");
            var seen = new ArrayList<Access>();
            refusesNext = true;

            assertThatThrownBy(() -> second.run(tx -> {
                        seen.add(purses.get(1).within(tx).ask(CREDIT));
                        purses.get(2).within(tx).ask(new Purse.Fail());
                    }))
                    .isInstanceOf(TransactionAbortedException.class);

            assertThat(seen).map(Access::balance).containsExactly(2L, 1L);
        });
    }

    @Test
    void aQueryOfTheEventLogWaitsForTheQueuedCommit() {
        simulate((sim, purses) -> {
            var booth = BoothRef.of(sim.system(), 0);
            var _ = start(
                    sim.system(),
                    sim.system().transaction(booth),
                    tx -> booth.within(tx).ask(new Booth.Issue()));
            sim.advance(MOMENT);

            long tickets = sim.system()
                    .transaction(booth)
                    .once("second")
                    .call(tx -> booth.history().stream().count());

            assertThat(tickets).isOne();
        });
    }

    @Test
    void aReminderFiresAlthoughItWasDueBeforeItsCommitWasQueued() {
        simulate((sim, purses) -> {
            var _ = queueCredits(sim, purses);

            sim.system()
                    .transaction(purses.get(1), purses.get(2))
                    .once("second")
                    .run(tx -> purses.get(2).within(tx).ask(new Purse.Book(1, "second", Purse.Echo.REMINDER)));
            sim.advance(SECOND.multipliedBy(3));

            assertThat(purses.get(2).ask(new Purse.Read()).balance()).isEqualTo(3);
        });
    }

    @Test
    void aClusterHoldsEvenALocalParticipantUntilTheOutcome() {
        ClusterSimulation.runWithSharedJournal(1, 1, sim -> {
            sim.advance(Duration.ofSeconds(10));
            var system = sim.node(0);
            var purse = PurseRef.of(system, 0);
            purse.ask(CREDIT);
            sim.cutJournal(0, true);

            var _ = start(
                    system, system.transaction(purse), tx -> purse.within(tx).ask(CREDIT));
            sim.advance(MOMENT);

            assertThat(system.figures())
                    .anyMatch(each -> each.measure().name().equals("casty.transactions.held") && each.value() == 1);
            sim.cutJournal(0, false);
        });
    }

    /** Runs a test with three purses, each of which has one cent. */
    private void simulate(BiConsumer<Simulation, List<PurseRef>> test) {
        Simulation.run(1, () -> new RefusingJournal(new MemoryJournal().open()), sim -> {
            var purses = IntStream.range(0, 3)
                    .mapToObj(each -> PurseRef.of(sim.system(), each))
                    .toList();
            purses.forEach(each -> each.ask(CREDIT));
            sim.slowDisk(SECOND, SECOND);
            test.accept(sim, purses);
        });
    }

    /** Queues the commit of a transaction that credits the first two purses. */
    private static CompletableFuture<Object> queueCredits(Simulation sim, List<PurseRef> purses) {
        var both = purses.subList(0, 2);
        var result = start(
                sim.system(),
                sim.system().transaction(both),
                tx -> both.forEach(each -> each.within(tx).ask(CREDIT)));
        sim.advance(MOMENT);
        return result;
    }

    private static CompletableFuture<Object> start(
            ActorSystem system, TransactionBuilder transaction, Consumer<Transaction> block) {
        return system.actor("caller", PuppetRef.spec(new Script())).askAsync(new Puppet.Compute(ctx -> {
            transaction.run(block);
            return true;
        }));
    }
}
