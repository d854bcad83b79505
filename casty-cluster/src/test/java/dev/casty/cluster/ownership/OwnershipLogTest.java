package dev.casty.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class OwnershipLogTest {
    @Test
    void aShardThatIsLostRepeatedlyCountsOnce() {
        var scheduler = new VirtualScheduler();
        var log = new OwnershipLog(
                (shards, circumstances) -> Optional.of(shards.size() + " shards " + circumstances),
                new FakeStoreNetwork(Set.of(1L), Set.of()),
                new SimulatedLoop(scheduler),
                NOPLogger.NOP_LOGGER);

        for (int attempt = 0; attempt < 3; attempt++) {
            Shard.allShared().subList(0, 2).forEach(each -> log.lost(each, "it has no quorum"));
        }
        scheduler.runUntil(scheduler.now() + Duration.ofSeconds(2).toNanos());

        assertThat(log.moves()).singleElement().asString().contains("gave up 2 shards because it has no quorum");
    }
}
