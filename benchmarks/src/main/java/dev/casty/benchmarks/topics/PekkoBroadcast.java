package dev.casty.benchmarks.topics;

import com.typesafe.config.ConfigFactory;
import dev.casty.benchmarks.subject.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.pubsub.Topic;

/** Pekko's distributed publish-subscribe, with one topic actor on each node. */
final class PekkoBroadcast implements Broadcast {
    private static final long POLL_MILLIS = 100;

    private final List<ActorSystem> nodes = new ArrayList<>();
    private final List<ActorRef<Topic.Command<Quote>>> topics = new ArrayList<>();

    PekkoBroadcast(Deployment deployment, Audience audience) throws InterruptedException {
        for (int port : deployment.ports()) {
            var node = start(port, deployment.ports().getFirst());
            nodes.add(node);
            topics.add(Adapter.spawn(node, Topic.create(Quote.class, "quotes"), "topic"));
        }
        for (int each = 0; each < Audience.SIZE; each++) {
            int node = each % nodes.size();
            var screen = Adapter.spawn(nodes.get(node), screen(audience.newProgress()), "screen-" + each);
            topics.get(node).tell(Topic.subscribe(screen));
        }
        // Pekko drops what is published before the topic actors know each other.
        for (int node = 0; node < nodes.size(); node++) {
            while (stats(node).topicInstanceCount() < nodes.size()) {
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    private static ActorSystem start(int port, int seedPort) {
        var values = Map.<String, Object>of(
                "host", Deployment.HOST, "port", port, "seed-port", seedPort, "max-pause", Deployment.MAX_PAUSE);
        return ActorSystem.create(
                "topics",
                ConfigFactory.load(ConfigFactory.parseMap(values)
                        .atKey("node")
                        .withFallback(ConfigFactory.parseResources("pekko-topics.conf"))));
    }

    private static Behavior<Quote> screen(Audience.Progress progress) {
        return Behaviors.receiveMessage(quote -> {
            progress.take(quote);
            return Behaviors.same();
        });
    }

    private Topic.TopicStats stats(int node) {
        var scheduler = Adapter.toTyped(nodes.get(node)).scheduler();
        return AskPattern.<Topic.Command<Quote>, Topic.TopicStats>ask(
                        topics.get(node), Topic::getTopicStats, Deployment.TIMEOUT, scheduler)
                .toCompletableFuture()
                .join();
    }

    @Override
    public void publish(Quote quote) {
        topics.getFirst().tell(Topic.publish(quote));
    }

    /** Artery has no meter, so this counts only the serialized events. */
    @Override
    public long remoteBytes() {
        return QuoteSerializer.BYTES_READ.sum();
    }
}
