package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;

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
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** A read, and a transaction without an id, wait for a queued commit. Each commit takes a second of virtual time. */
class OlderQueuedCommitsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Tin.Credit CREDIT = new Tin.Credit();

    private boolean refusesNext;
    private int storedCommits;

    @Actor
    @Durable
    @Keyed("queued_tin")
    @Prefix("QueuedTin")
    static final class Tin {
        record Credit() {}

        record Read() {}

        int cents;

        Tin(int number) {}

        /** Returns the balance before the credit. */
        @On
        int credit(Credit credit) {
            return cents++;
        }

        @On
        int read(Read query) {
            return cents;
        }
    }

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
                storedCommits++;
            }
        }
    }

    @Test
    void aBlockWithoutAnIdFindsTheEarlierCommitInTheStorage() {
        simulate((sim, tin) -> {
            var unused = queueCredits(sim, tin);
            int before = storedCommits;

            int afterAsk = sim.system().transaction(tin).call(tx -> {
                tin.within(tx).ask(CREDIT);
                return storedCommits;
            });

            assertThat(afterAsk).isEqualTo(before + 1);
        });
    }

    @Test
    void aTransactionWithoutAnIdSurvivesTheRefusalOfTheEarlierCommit() {
        simulate((sim, tin) -> {
            var first = queueCredits(sim, tin);
            refusesNext = true;

            int seen = sim.system().transaction(tin).call(tx -> tin.within(tx).ask(CREDIT));

            assertThat(seen).isOne();
            assertThat(first).isCompletedExceptionally();
        });
    }

    @Test
    void aReadIsAnsweredFromStoredState() {
        simulate((sim, tin) -> {
            var first = queueCredits(sim, tin);
            var replies = new ArrayList<Integer>();
            refusesNext = true;

            sim.system()
                    .transaction(tin, QueuedTinRef.of(sim.system(), 2))
                    .once("a")
                    .run(tx -> replies.add(tin.within(tx).ask(new Tin.Read())));

            assertThat(replies).containsExactly(1);
            assertThat(first).isCompletedExceptionally();
        });
    }

    /** Runs a test with the second of three tins, each of which has one cent. */
    private void simulate(BiConsumer<Simulation, QueuedTinRef> test) {
        Simulation.run(1, () -> new RefusingJournal(new MemoryJournal().open()), sim -> {
            for (int number = 0; number < 3; number++) {
                QueuedTinRef.of(sim.system(), number).ask(CREDIT);
            }
            sim.slowDisk(SECOND, SECOND);
            test.accept(sim, QueuedTinRef.of(sim.system(), 1));
        });
    }

    /** Queues the commit of a transaction that credits this tin and the first one. */
    private static CompletableFuture<Object> queueCredits(Simulation sim, QueuedTinRef tin) {
        var other = QueuedTinRef.of(sim.system(), 0);
        var transaction = sim.system().transaction(other, tin);
        var caller = sim.system().actor("caller", PuppetRef.spec(new Script()));
        var result = caller.askAsync(new Puppet.Compute(ctx -> transaction.call(tx -> {
            other.within(tx).ask(CREDIT);
            return tin.within(tx).ask(CREDIT);
        })));
        sim.advance(Duration.ofMillis(100));
        return result;
    }
}
