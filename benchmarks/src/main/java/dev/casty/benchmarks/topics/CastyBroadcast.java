package dev.casty.benchmarks.topics;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.subject.ActorSystems;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Parallel;
import dev.casty.cluster.ClusterScope;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Casty's subscriptions. The emitter has no replicas, so an event reaches another node only for its subscribers. */
final class CastyBroadcast implements Broadcast {
    private static final String NAME = "ticker";

    private final List<ActorSystem> nodes;
    private final TickerRef ticker;

    CastyBroadcast(Deployment deployment, Audience audience) throws InterruptedException, ExecutionException {
        nodes = Parallel.map(deployment.ports().size(), node -> ActorSystems.start(deployment, node));
        var scope = ClusterScope.cluster();
        ticker = nodes.getFirst().actor(NAME, TickerRef.spec().scope(scope.onThisNode()));
        ticker.ask(new Ticker.Start());
        var refs = nodes.stream()
                .map(each -> each.actor(NAME, TickerRef.spec().scope(scope)))
                .toList();
        for (int each = 0; each < Audience.SIZE; each++) {
            int node = each % nodes.size();
            nodes.get(node).actor("screen-" + each, ScreenRef.spec(refs.get(node), audience.newProgress()));
        }
    }

    @Override
    public void publish(Quote quote) {
        ticker.send(quote);
    }

    /** Reads the nodes' meters, which also count headers and the cluster's own messages. */
    @Override
    public long remoteBytes() {
        return nodes.stream()
                .skip(1)
                .flatMap(each -> each.figures().stream())
                .filter(each -> each.measure().name().equals("casty.cluster.received"))
                .mapToLong(each -> (long) each.value())
                .sum();
    }
}
