package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.runtime.actor.host.HostedActor;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ShardEvictionsTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void theActorsOfALostShardStopOnceAndBeforeItIsTakenAgain() {
        var neverStops = (HostedActor) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HostedActor.class}, (proxy, method, arguments) -> false);
        var actors = Collections.nCopies(EvictionPacer.MAX_ACTORS, neverStops);
        var scheduler = new VirtualScheduler();
        var evictions =
                new ShardEvictions(new SimulatedLoop(scheduler), SECOND, SECOND, _ -> actors, _ -> actors.size());
        var shards = Shard.allShared().subList(0, 3);
        var stopped = new ArrayList<Integer>();

        shards.forEach(each -> evictions.stopAfterLoss(each, () -> stopped.add(each.number())));
        evictions.runQueuedStop(shards.getLast());
        assertThat(stopped).containsExactly(0, 2);

        scheduler.runUntil(5 * SECOND);
        assertThat(stopped).containsExactly(0, 2, 1);
    }
}
