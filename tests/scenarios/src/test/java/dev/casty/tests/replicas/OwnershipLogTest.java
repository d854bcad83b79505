package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The log reports ownership changes and missing replicas in a few lines, however many actors there are. */
class OwnershipLogTest {
    private static final int ACTORS = 80;

    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.casty.cluster.ownership");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };

    @BeforeEach
    void listen() {
        logger.setLevel(Level.INFO);
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
        logger.setLevel(null);
    }

    @Test
    void aFailoverIsLoggedInAggregate() {
        ClusterSimulation.run(1, 3, cluster -> {
            for (int i = 0; i < ACTORS; i++) {
                add(cluster, i);
            }
            var victim = cluster.node(2).nodeId();
            lines.clear();
            cluster.kill(2);
            for (int i = 0; i < ACTORS; i++) {
                int number = i;
                eventuallyAnswered(
                        cluster, () -> assertThat(add(cluster, number)).isGreaterThan(1));
            }
            eventually(
                    cluster,
                    () -> assertThat(lines)
                            .anySatisfy(each -> assertThat(each)
                                    .contains(
                                            "replicated actor",
                                            "previously on " + victim + ": quorum-3:/tally-",
                                            " more"))
                            .anySatisfy(each -> assertThat(each).contains("copies are missing", "on " + victim)));
            assertThat(lines).hasSizeLessThan(ACTORS / 2);
        });
    }

    private static int add(ClusterSimulation cluster, int number) {
        TallyRef tally =
                cluster.node(0).actor("tally-" + number, TallyRef.spec().scope(ClusterScope.replicas(3)));
        return tally.ask(new Tally.Add(number));
    }
}
