package dev.casty.runtime.actor.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EffectRestartsTest {
    private final EffectRestarts restarts = new EffectRestarts();

    /** Returns whether the failure restarts the actor. */
    private boolean fail(String effect, long minute) {
        long now = Duration.ofMinutes(minute).toNanos();
        boolean needsRestart = restarts.needsRestart(effect, now);
        if (needsRestart) {
            restarts.restarted(effect, now);
        }
        return needsRestart;
    }

    @Test
    void anEffectThatKeepsFailingRestartsItsActorAtGrowingIntervals() {
        assertThat(LongStream.range(0, 240).filter(minute -> fail("a", minute)))
                .containsExactly(0L, 1L, 5L, 21L, 81L, 141L, 201L);
    }

    @Test
    void aRestartAheadOfTheScheduleDoesNotPostponeTheNextOne() {
        fail("a", 0);
        restarts.restarted("a", Duration.ofSeconds(30).toNanos());

        assertThat(LongStream.range(1, 22).filter(minute -> fail("a", minute))).containsExactly(1L, 5L, 21L);
    }

    @Test
    void theFirstFailureOfEachEffectRestartsTheActor() {
        assertThat(fail("a", 0)).isTrue();
        assertThat(fail("a", 0)).isFalse();
        assertThat(fail("b", 0)).isTrue();
        assertThat(fail("b", 0)).isFalse();
    }

    @Test
    void theIntervalsBeginAgainOnceNothingHasFailedForAWhile() {
        LongStream.range(0, 30).forEach(minute -> fail("a", minute));

        assertThat(LongStream.range(70, 80).filter(minute -> fail("a", minute))).containsExactly(70L, 71L, 75L);
    }
}
