package dev.casty.runtime.storage.file.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.WakeTime;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TournamentTreeTest {
    @Test
    void theFirstSlotHasTheEarliestTime() {
        Seeds.forEach(Depth.scaled(1_000), seed -> {
            var random = new SplittableRandom(seed);
            var times = new TournamentTree();
            var expected = new TreeMap<Integer, Long>();
            int places = random.nextInt(1, 700);
            for (int step = 0; step < 100; step++) {
                int place = random.nextInt(places);
                long time = random.nextInt(3) == 0 ? WakeTime.NEVER : random.nextInt(50);
                times.set(place, time);
                expected.put(place, time);
                long earliest = expected.values().stream().min(Long::compare).orElseThrow();
                assertThat(times.next()).as("seed " + seed).isEqualTo(earliest);
                assertThat(times.get(place)).isEqualTo(time);
                if (earliest != WakeTime.NEVER) {
                    assertThat(expected).as("seed " + seed).containsEntry(times.first(), earliest);
                }
            }
        });
    }

    @Test
    void aTreeWithoutTimesUsesNoMemory() {
        var times = new TournamentTree();
        times.set(1_000_000, WakeTime.NEVER);
        assertThat(times.bytes()).isZero();
    }
}
