package dev.casty.tests.strict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import dev.casty.transaction.TransactionAbortedException;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Even a transaction without an id follows a commit that is only queued, and fails temporarily if that commit is refused. */
class QueuedCommitsTest {
    private boolean refusesNext;

    @Actor
    @Durable
    @Keyed("jar")
    @Prefix("Jar")
    static final class Jar {
        record Add(int cents) {}

        int cents;

        Jar(int number) {}

        @On
        int add(Add add) {
            cents += add.cents();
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
            if (refusesNext) {
                refusesNext = false;
                commit.receipt().failed(new JournalException("a constraint is violated"));
            } else {
                commit.submitTo(storage);
            }
        }
    }

    @Test
    void aChangeBehindARefusedCommitFailsTemporarily() {
        assertFollowsAndFailsTemporarily(5, () -> {});
    }

    @Test
    void aReadBehindARefusedCommitFailsTemporarily() {
        assertFollowsAndFailsTemporarily(0, () -> {});
    }

    @Test
    void anExceptionOfTheBlockBehindARefusedCommitBecomesATemporaryFailure() {
        assertFollowsAndFailsTemporarily(5, () -> {
            throw new IllegalStateException("the jar is too full");
        });
    }

    private void assertFollowsAndFailsTemporarily(int cents, Runnable restOfBlock) {
        Simulation.run(1, () -> new RefusingJournal(new MemoryJournal().open()), sim -> {
            var jar = JarRef.of(sim.system(), 0);
            var seen = new ArrayList<Integer>();
            jar.ask(new Jar.Add(1));
            queueRefusedCommit(sim, jar, 100);

            assertThatThrownBy(() -> sim.system().transaction(jar).run(tx -> {
                        seen.add(jar.within(tx).ask(new Jar.Add(cents)));
                        restOfBlock.run();
                    }))
                    .isInstanceOfSatisfying(
                            TransactionAbortedException.class,
                            e -> assertThat(e.isTemporary()).isTrue());

            assertThat(seen).containsExactly(101 + cents);
            assertThat(jar.ask(new Jar.Add(0))).isOne();
        });
    }

    private void queueRefusedCommit(Simulation sim, JarRef jar, int cents) {
        var transaction = sim.system().transaction(jar);
        var caller = sim.system().actor("caller", PuppetRef.spec(new Script()));
        sim.slowDisk(Duration.ofSeconds(1), Duration.ofSeconds(1));
        caller.send(new Puppet.Act(ctx -> transaction.run(tx -> jar.within(tx).ask(new Jar.Add(cents)))));
        sim.advance(Duration.ofMillis(100));
        refusesNext = true;
    }
}
