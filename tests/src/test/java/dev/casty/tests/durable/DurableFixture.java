package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.journal.Journal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;

/** Base class that provides an actor system with a journal whose writes the test controls. */
abstract class DurableFixture {
    final SlowJournal journal = new SlowJournal();
    ActorSystem system = open(journal);

    static ActorSystem open(Journal journal) {
        return ActorSystem.builder()
                .journal(journal)
                .askTimeout(Duration.ofSeconds(20))
                .build();
    }

    final void reopen() {
        system.close();
        system = open(journal);
    }

    @AfterEach
    void close() {
        journal.writeAll();
        system.close();
    }

    final AccountRef account() {
        return system.actor("account", AccountRef.spec());
    }

    final LedgerRef ledger() {
        return system.actor("ledger", LedgerRef.spec());
    }

    /** Waits until at least this many entries are held by the journal. */
    final void awaitWaiting(int entries) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> journal.waiting() >= entries);
    }

    /** Asserts that the reply is waiting for a write, and then performs that write. */
    final void writeFor(CompletableFuture<?> reply) {
        awaitWaiting(1);
        assertThat(reply).isNotDone();
        journal.write();
    }

    final List<Throwable> failures() {
        var failures = new CopyOnWriteArrayList<Throwable>();
        system.events().subscribe(SystemEvent.ActorFailed.class, each -> failures.add(each.cause()));
        return failures;
    }
}
