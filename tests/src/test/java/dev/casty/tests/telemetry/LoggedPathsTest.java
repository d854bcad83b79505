package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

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
        var logger = (Logger) LoggerFactory.getLogger("dev.casty.events");
        var level = logger.getLevel();
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            ClusterSimulation.run(1, 3, LoggedPathsTest::sendToDeadNode);
        } finally {
            logger.setLevel(level);
            logger.detachAppender(lines);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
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
