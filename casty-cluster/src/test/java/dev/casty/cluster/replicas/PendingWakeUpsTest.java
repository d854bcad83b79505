package dev.casty.cluster.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.replicas.ActivationRequest;
import dev.casty.cluster.replicas.ActivationRequest.Outcome;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A wake-up is retried only if that may help, and pending wake-ups are bounded in number and time. */
class PendingWakeUpsTest {
    private static final Duration LOOK = Duration.ofMillis(150);

    private final Agenda agenda = new Agenda();
    private final OwnedElsewhere replicas = new OwnedElsewhere();
    private boolean ownerLives = true;
    private final PendingWakeUps wakeUps =
            new PendingWakeUps(any -> replicas, any -> ownerLives, any -> false, new SimulatedLoop(agenda));

    private static String key(int number) {
        return new ReplicaName(Consistency.QUORUM, 3, "cart-" + number).key();
    }

    private int attemptsWithin(Duration time) {
        replicas.attempts = 0;
        agenda.runUntil(agenda.now() + time.toNanos());
        return replicas.attempts;
    }

    @Test
    void aWakeUpIsNotRetriedUntilTheOwnerIsDeclaredDead() {
        wakeUps.add(key(0));
        assertThat(attemptsWithin(Duration.ofSeconds(1))).isZero();
        ownerLives = false;
        assertThat(attemptsWithin(LOOK)).isEqualTo(1);
    }

    @Test
    void anActorThatHasChangedIsNotWoken() {
        wakeUps.add(key(0));
        wakeUps.remove(key(0));
        ownerLives = false;
        assertThat(attemptsWithin(LOOK)).isZero();
    }

    @Test
    void aWakeUpExpiresWhenTheJournalWouldReportItAgain() {
        wakeUps.add(key(0));
        attemptsWithin(Duration.ofSeconds(6));
        ownerLives = false;
        assertThat(attemptsWithin(LOOK)).isZero();
    }

    @Test
    void atMostTenThousandWakeUpsAreRetriedButAllAreTriedOnce() {
        for (int number = 0; number < 10_500; number++) {
            wakeUps.add(key(number));
        }
        assertThat(replicas.attempts).isEqualTo(10_500);
        ownerLives = false;
        assertThat(attemptsWithin(LOOK)).isEqualTo(10_000);
    }

    private static final class OwnedElsewhere implements Replicas {
        int attempts;

        @Override
        public void activate(ReplicaName name, ActivationRequest request, Consumer<Outcome> asker) {
            attempts++;
            asker.accept(new Outcome.Elsewhere(7));
        }

        @Override
        public boolean isHere(Shard shard) {
            return false;
        }

        @Override
        public Object ownership(String key, ReplicaName name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public OptionalLong epoch(Shard shard) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void read(String key, ReplicaName name, Reader reader) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<List<Entry>> peek(ReplicaName name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void append(StateChange change) {
            throw new UnsupportedOperationException();
        }

        @Override
        public JournalException superseded(String key) {
            throw new UnsupportedOperationException();
        }
    }
}
