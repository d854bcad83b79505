package dev.casty.cluster.replicated.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.storage.VoterConfig;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Without a response from the voters, every operation fails soon, however many are waiting. */
class ProposerOutageTest {
    private static final long TIMEOUT_NANOS = 1_000_000_000;

    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final Proposer proposer = new Proposer(
            7,
            new SimulatedLoop(scheduler),
            new SplittableRandom(1),
            TIMEOUT_NANOS,
            _ -> true,
            (voter, config, request) -> {});

    @BeforeEach
    void adoptVoters() {
        proposer.adopt(VoterConfig.of(List.of(1L, 2L, 3L)));
    }

    @Test
    void aLongQueueForOneRegisterExpires() {
        var reads =
                IntStream.range(0, 50_000).mapToObj(_ -> proposer.read("lease")).toList();
        scheduler.runUntil(2 * TIMEOUT_NANOS);

        assertThat(reads).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Test
    void changesThatWaitForTheCongestionWindowExpire() {
        var changes = IntStream.range(0, 1_000)
                .mapToObj(each -> proposer.change("shard/" + each, 0, new byte[1]))
                .toList();
        scheduler.runUntil(2 * TIMEOUT_NANOS);

        assertThat(changes).allMatch(CompletableFuture::isCompletedExceptionally);
    }
}
