package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.CapturedLog;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** After the shared journal has lost commits, no actor continues from state that the journal no longer has. */
class LostCommitsTest {
    private static final Duration UNTIL_NOTICED = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    static PurseRef purse(ClusterSimulation cluster, int node, String name) {
        return cluster.node(node).actor(name, PurseRef.spec().scope(ClusterScope.cluster()));
    }

    private static int hostOf(ClusterSimulation cluster, PurseRef purse) {
        var id = purse.ask(new Purse.Where(), TIMEOUT);
        return IntStream.range(0, cluster.size())
                .filter(each -> cluster.node(each).nodeId().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anIdleActorForgetsALostChangeAndEveryNodeLogsTheLoss() {
        var log = new CapturedLog(Level.WARN, "dev.casty.cluster.ownership");
        try (log) {
            ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
                var ada = purse(cluster, 0, "ada");
                ada.ask(new Purse.Credit(1));
                cluster.keepSharedJournal();
                ada.ask(new Purse.Credit(10));
                cluster.restoreSharedJournal();
                cluster.advance(UNTIL_NOTICED);

                assertThat(ada.ask(new Purse.Balance(), TIMEOUT)).isEqualTo(Purse.OPENING_BALANCE + 1);
            });
        }
        assertThat(log.events())
                .filteredOn(each ->
                        each.getLevel() == Level.WARN && each.getMessage().contains("lost commits"))
                .hasSize(3);
    }

    @Test
    void anActorWhoseCreationWasLostStartsAgain() {
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
            cluster.keepSharedJournal();
            purse(cluster, 0, "ada").ask(new Purse.Credit(10));
            cluster.restoreSharedJournal();
            cluster.advance(UNTIL_NOTICED);
            var ada = purse(cluster, 0, "ada");
            ada.ask(new Purse.Credit(1), TIMEOUT);
            int host = hostOf(cluster, ada);
            cluster.leave(host);

            assertThat(purse(cluster, (host + 1) % 3, "ada").ask(new Purse.Balance(), TIMEOUT))
                    .isEqualTo(Purse.OPENING_BALANCE + 1);
        });
    }

    @Test
    void fencingTokensGrowAlthoughTheirRecordWasLost() {
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
            purse(cluster, 0, "ada").ask(new Purse.Credit(1));
            cluster.keepSharedJournal();
            long last = 0;
            for (int loss = 0; loss < 3; loss++) {
                long token = purse(cluster, 0, "ada").ask(new Purse.Token(), TIMEOUT);
                assertThat(token).isGreaterThan(last);
                last = token;
                cluster.restoreSharedJournal();
                cluster.advance(UNTIL_NOTICED);
            }
        });
    }

    @Test
    void anOwnerWhoseGrantWasLostStopsAnsweringBeforeTheNextOneStarts() {
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
            cluster.advance(Duration.ofSeconds(5));
            purse(cluster, 0, "ada").ask(new Purse.Credit(1));
            cluster.keepSharedJournal();
            int joined = cluster.join();
            cluster.advance(Duration.ofSeconds(20));
            var name = IntStream.range(0, 100)
                    .mapToObj(each -> "purse-" + each)
                    .filter(each -> hostOf(cluster, purse(cluster, joined, each)) == joined)
                    .findFirst()
                    .orElseThrow();
            var stale = purse(cluster, joined, name);
            cluster.cutJournal(joined, true);
            cluster.restoreSharedJournal();
            cluster.advance(UNTIL_NOTICED);
            for (int node = 0; node < joined; node++) {
                purse(cluster, node, name).ask(new Purse.Credit(1), TIMEOUT);
            }
            cluster.cutJournal(joined, false);

            assertThat(stale.ask(new Purse.Balance(), TIMEOUT)).isEqualTo(Purse.OPENING_BALANCE + joined);
        });
    }
}
