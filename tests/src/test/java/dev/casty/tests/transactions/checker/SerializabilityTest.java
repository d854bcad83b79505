package dev.casty.tests.transactions.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.transactions.checker.Operation.Status;
import java.util.EnumMap;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

@Slow
class SerializabilityTest {
    private static void check(int seeds, LongFunction<Workload> scenario) {
        var counts = new EnumMap<Status, Long>(Status.class);
        Seeds.forEach(seeds, seed -> {
            var workload = scenario.apply(seed);
            for (var status : Status.values()) {
                counts.merge(status, workload.count(status), Long::sum);
            }
        });
        System.out.println(seeds + " seeds: " + counts);
        Seeds.checkSample(seeds, () -> assertThat(counts.values()).allMatch(each -> each > 0));
    }

    @Test
    void inOneProcess() {
        check(Depth.of(10, 30, 10_000), seed -> Scenarios.inOneProcess(seed, new MemoryJournal()));
    }

    @Test
    void inOneProcessWithATableOfRequests() {
        check(Depth.of(10, 30, 10_000), seed -> Scenarios.inOneProcess(seed, new SharedMemoryJournal()));
    }

    @Test
    void aSagaThatARestoreHasLostDoesNotCommitItsTransaction() {
        Scenarios.inCluster(6001);
    }

    @Test
    void inACluster() {
        check(Depth.of(3, 9, 10_000), Scenarios::inCluster);
    }
}
