package dev.casty.cluster.replicated.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.storage.VoterConfig;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpareVoteMonitorTest {
    private static final List<Long> THREE = List.of(1L, 2L, 3L);
    private static final List<Long> TWO = List.of(1L, 2L);

    @Test
    void eachLongPeriodWithABareMajorityIsReportedOnce() {
        assertThat(warnings(THREE, 3, 2, 3, 2, 2, 2, 3, 2, 2)).containsExactly(3, 7);
    }

    @Test
    void twoFoundersAreReportedOnlyIfASeatIsVacant() {
        assertThat(warnings(TWO, 3, 2, 2)).containsExactly(1);
        assertThat(warnings(TWO, 2, 2, 2)).isEmpty();
    }

    /** Returns the minutes with a warning. */
    private static int[] warnings(List<Long> founders, int seats, int... liveByMinute) {
        var monitor = new SpareVoteMonitor();
        var voters = new VoterConfig(1, founders, seats, founders);
        return IntStream.range(0, liveByMinute.length)
                .filter(minute -> monitor.shouldWarn(voters, liveByMinute[minute], TimeUnit.MINUTES.toNanos(minute)))
                .toArray();
    }
}
