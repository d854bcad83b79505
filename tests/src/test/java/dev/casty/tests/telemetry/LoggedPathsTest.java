package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.CapturedLog;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The log names the receiver of a lost message by its path, although the network addresses it by a name or a number. */
@Isolated("reads Casty's log")
class LoggedPathsTest {
    @Actor
    @Prefix("LoggedTopic")
    static final class Topic {
        record GetRelay() {}

        record Post() {}

        @On
        LoggedTopicRef relay(GetRelay query, LoggedTopicContext ctx) {
            return ctx.system().actor("relay", LoggedTopicRef.spec());
        }

        @On
        void post(Post message) {}
    }

    @Test
    void messagesToADeadNodeAreLoggedWithTheirPaths() {
        var log = CapturedLog.during(
                Level.INFO, "dev.casty.events", () -> ClusterSimulation.run(1, 3, LoggedPathsTest::sendToDeadNode));

        assertThat(log.messages())
                .anyMatch(line -> line.contains("Post was not delivered to cluster:/topic: "))
                .anyMatch(line -> line.contains("Post was not delivered to /relay on "));
    }

    private static void sendToDeadNode(ClusterSimulation cluster) {
        cluster.node(1)
                .actor(
                        "topic",
                        LoggedTopicRef.spec().scope(ClusterScope.cluster().onThisNode()))
                .ask(new Topic.Post());
        var topic = cluster.node(0).actor("topic", LoggedTopicRef.spec().scope(ClusterScope.cluster()));
        var relay = topic.ask(new Topic.GetRelay());
        cluster.isolate(1);
        topic.send(new Topic.Post());
        relay.send(new Topic.Post());
        cluster.advance(Duration.ofSeconds(30));
    }
}
