package dev.casty.cluster.wakeup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.hosting.ActivationRequest;
import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.hosting.HostingStrategy;
import dev.casty.cluster.hosting.ShardAccess;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A wake-up is retried only if that may help, and pending wake-ups are bounded in number and time. */
class PendingWakeUpsTest {
    private static final Duration POLL = Duration.ofMillis(150);

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final OwnedElsewhere strategy = new OwnedElsewhere();
    private boolean ownerAlive = true;
    private final PendingWakeUps wakeUps =
            new PendingWakeUps(_ -> strategy, _ -> ownerAlive, _ -> false, new SimulatedLoop(agenda));

    private static String key(int number) {
        return new ShardedName(Consistency.QUORUM, 3, "cart-" + number).key();
    }

    private int attemptsWithin(Duration time) {
        strategy.attempts = 0;
        agenda.runUntil(agenda.now() + time.toNanos());
        return strategy.attempts;
    }

    @Test
    void aWakeUpIsNotRetriedUntilTheOwnerIsDeclaredDead() {
        wakeUps.add(key(0));
        assertThat(attemptsWithin(Duration.ofSeconds(1))).isZero();
        ownerAlive = false;
        assertThat(attemptsWithin(POLL)).isEqualTo(1);
    }

    @Test
    void anActorThatHasChangedIsNotWoken() {
        wakeUps.add(key(0));
        wakeUps.remove(key(0));
        ownerAlive = false;
        assertThat(attemptsWithin(POLL)).isZero();
    }

    @Test
    void aWakeUpExpiresWhenTheJournalWouldReportItAgain() {
        wakeUps.add(key(0));
        attemptsWithin(Duration.ofSeconds(6));
        ownerAlive = false;
        assertThat(attemptsWithin(POLL)).isZero();
    }

    @Test
    void atMostTenThousandWakeUpsAreRetriedButAllAreTriedOnce() {
        for (int number = 0; number < 10_500; number++) {
            wakeUps.add(key(number));
        }
        assertThat(strategy.attempts).isEqualTo(10_500);
        ownerAlive = false;
        assertThat(attemptsWithin(POLL)).isEqualTo(10_000);
    }

    private static final class OwnedElsewhere implements HostingStrategy {
        int attempts;

        @Override
        public void access(Shard shard, Consumer<ShardAccess> here, Consumer<Outcome> elsewhere) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void activate(ShardedName name, ActivationRequest request, Consumer<Outcome> asker) {
            attempts++;
            asker.accept(new Outcome.Redirect(7));
        }

        @Override
        public boolean isLocal(Shard shard) {
            return false;
        }

        @Override
        public Object ownership(String key, Shard shard) {
            throw new UnsupportedOperationException();
        }
    }
}
