package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.SelectStrategy;
import org.junit.jupiter.api.Test;

class BusyPollingTest {
    private static final long MILLI = 1_000_000;

    private long now = MILLI;
    private long bytes;
    private long messages;
    private int ready;
    private int looks;

    /** The time between two readings of the clock, and therefore the duration of a yield. */
    private long step;

    private final BusyPolling strategy = new BusyPolling(() -> bytes, () -> messages, () -> now += step, 2);

    private int next(boolean hasTasks) throws Exception {
        return strategy.calculateStrategy(
                () -> {
                    looks++;
                    return ready;
                },
                hasTasks);
    }

    @Test
    void theLoopSpinsBrieflyAfterAMessage() throws Exception {
        messages++;
        assertThat(next(false)).isEqualTo(SelectStrategy.CONTINUE);
        now += BusyPolling.SPIN_NANOS - 1;
        assertThat(next(false)).isEqualTo(SelectStrategy.CONTINUE);
        now += 1;
        assertThat(next(false)).isEqualTo(SelectStrategy.SELECT);
    }

    @Test
    void eachMessageRestartsTheSpin() throws Exception {
        messages++;
        next(false);
        now += BusyPolling.SPIN_NANOS;
        ready = 1;
        assertThat(next(false)).isEqualTo(1);
        ready = 0;
        messages++;
        assertThat(next(true)).isZero();
        now += BusyPolling.SPIN_NANOS - 1;
        assertThat(next(false)).isEqualTo(SelectStrategy.CONTINUE);
    }

    @Test
    void theLoopDoesNotSpinAfterTimersOrControlTraffic() throws Exception {
        assertThat(next(true)).isZero();
        assertThat(next(false)).isEqualTo(SelectStrategy.SELECT);
        ready = 1;
        assertThat(next(false)).isEqualTo(1);
        ready = 0;
        assertThat(next(false)).isEqualTo(SelectStrategy.SELECT);
    }

    @Test
    void underHeavyLoadTheLoopBlocksWithoutExtraPolls() throws Exception {
        next(false);
        now += MILLI;
        bytes += 10_001;
        looks = 0;
        assertThat(next(false)).isEqualTo(SelectStrategy.SELECT);
        assertThat(next(false)).isEqualTo(SelectStrategy.SELECT);
        assertThat(looks).isZero();
        now += MILLI;
        bytes += 10_000;
        ready = 1;
        messages++;
        assertThat(next(false)).isEqualTo(1);
        ready = 0;
        assertThat(next(false)).isEqualTo(SelectStrategy.CONTINUE);
    }

    @Test
    void aSlowYieldPausesSpinningInProportion() throws Exception {
        yieldFor(MILLI);

        assertThat(afterMessageIn(BusyPolling.PAUSE_FACTOR * MILLI - 1)).isEqualTo(SelectStrategy.SELECT);
        assertThat(afterMessageIn(1)).isEqualTo(SelectStrategy.CONTINUE);
    }

    @Test
    void aFastYieldDoesNotPauseSpinning() throws Exception {
        yieldFor(BusyPolling.SLOW_YIELD_NANOS);

        assertThat(afterMessageIn(0)).isEqualTo(SelectStrategy.CONTINUE);
    }

    @Test
    void thePauseIsLimited() throws Exception {
        yieldFor(1_000 * MILLI);

        assertThat(afterMessageIn(BusyPolling.MAX_PAUSE_NANOS)).isEqualTo(SelectStrategy.CONTINUE);
    }

    private void yieldFor(long nanos) throws Exception {
        step = nanos;
        afterMessageIn(0);
        step = 0;
    }

    private int afterMessageIn(long nanos) throws Exception {
        now += nanos;
        messages++;
        return next(false);
    }

    @Test
    void aSingleCoreNeverSpins() throws Exception {
        var alone = new BusyPolling(() -> bytes, () -> messages, () -> now, 1);
        assertThat(alone.calculateStrategy(() -> 0, false)).isEqualTo(SelectStrategy.SELECT);
        assertThat(alone.calculateStrategy(() -> 3, true)).isEqualTo(3);
    }
}
