package dev.casty.runtime.storage.tenure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TenureTest {
    private final Tenure tenure = new Tenure();
    private final TenureGuard guard = new TenureGuard(tenure, "/card");
    private final AtomicInteger wakeUps = new AtomicInteger();

    @BeforeEach
    void begin() {
        renew();
        tenure.begin(false);
        guard.validated(tenure.current());
    }

    private void renew() {
        tenure.extendUntil(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
    }

    @Test
    void anExpiredLeaseSuspendsAnActorUntilItIsRenewed() {
        tenure.extendUntil(System.nanoTime());
        guard.request(wakeUps::incrementAndGet);
        assertThat(guard.mayAct()).isFalse();
        assertThat(wakeUps).hasValue(0);

        renew();

        assertThat(guard.mayAct()).isTrue();
        assertThat(wakeUps).hasValue(1);
    }

    @Test
    void aStateIsInDoubtOnlyIfAnotherProcessHasWritten() {
        tenure.end();
        tenure.begin(false);
        assertThat(guard.isInDoubt()).isFalse();

        tenure.end();
        tenure.begin(true);
        assertThat(guard.isInDoubt()).isTrue();
    }

    @Test
    void aJournalThatStopsWakesItsWaitersAndLaterOnes() {
        tenure.end();
        guard.request(wakeUps::incrementAndGet);

        tenure.close();
        guard.request(wakeUps::incrementAndGet);

        assertThat(wakeUps).hasValue(2);
        assertThat(tenure.isWanted()).isFalse();
    }

    @Test
    void aTenureWaitsOnlyForTheActorsThatCanUseIt() {
        tenure.end();
        guard.request(wakeUps::incrementAndGet);
        new TenureGuard(tenure, "/busy").request(wakeUps::incrementAndGet);
        tenure.exclude(Set.of("/busy".hashCode()), Set.of());

        tenure.begin(true);
        assertThat(tenure.isInUse()).isTrue();

        tenure.resumed(guard);
        assertThat(tenure.isInUse()).isFalse();
        assertThat(wakeUps).hasValue(1);
    }
}
