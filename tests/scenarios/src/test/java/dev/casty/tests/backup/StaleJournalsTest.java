package dev.casty.tests.backup;

import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.inspect.RepairResult;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal that turns out to be an older copy keeps its replicas for as long as they may be the last ones. */
class StaleJournalsTest {
    private static final int ACCOUNTS = 20;

    @TempDir
    private Path scratch;

    private static void creditAll(Site site) {
        for (int i = 0; i < ACCOUNTS; i++) {
            var account = Bank.account(site.node(0), i);
            eventuallyAnswered(site.cluster, () -> account.ask(new Account.Audit()));
            account.ask(new Account.Credit(i, 1));
        }
    }

    /** Gives the nodes their journals of some seconds ago, and stops each node as soon as it has noticed. */
    private static void revert(Site site, List<Integer> nodes) {
        var copies = new HashMap<Integer, MemoryJournal>();
        for (int each : nodes) {
            site.kill(each);
            copies.put(each, site.copyOfDisk(each));
            site.restart(each);
        }
        site.cluster.advance(Duration.ofSeconds(10));
        nodes.forEach(site::kill);
        copies.forEach(site::replaceDisk);
        for (int each : nodes) {
            site.restart(each);
            assertThat(site.cluster.await(
                            Duration.ofSeconds(30),
                            () -> !site.node(each).health().live()))
                    .isTrue();
            site.kill(each);
        }
    }

    private static long replicasOn(Site site, int node) {
        try (var journal = site.copyOfDisk(node).open()) {
            return journal.keys().stream()
                    .filter(key -> key.startsWith("replica:/"))
                    .count();
        }
    }

    private static RepairResult scrub(Site site) {
        var result = site.node(0).inspector().operations().scrub();
        site.cluster.await(Duration.ofMinutes(1), result::isDone);
        return result.resultNow();
    }

    /** Rescues the cluster from these journals, and starts it with empty ones on the other nodes. */
    private static void rescue(Site site, List<Integer> nodes) {
        site.running().forEach(site::kill);
        var disks = nodes.stream().map(site::copyOfDisk).toList();
        var open = disks.stream().map(MemoryJournal::open).toList();
        Site.FORMS.getFirst().rescue(open, true);
        open.forEach(OpenJournal::close);
        for (int node = 0; node < site.cluster.size(); node++) {
            site.replaceDisk(node, node < disks.size() ? disks.get(node) : new MemoryJournal());
        }
        site.restartAll();
    }

    private static void assertAllCredited(Site site) {
        for (int i = 0; i < ACCOUNTS; i++) {
            var account = Bank.account(site.node(0), i);
            eventuallyAnswered(
                    site.cluster,
                    () -> assertThat(account.ask(new Account.Audit()).balance()).isOne());
        }
    }

    @Test
    void aRescueRecoversFromStaleJournalsThatWereRestarted() {
        Site.run(1, 3, scratch, true, site -> {
            creditAll(site);
            revert(site, List.of(1, 2));
            site.restartAll();

            rescue(site, List.of(1, 2));

            assertAllCredited(site);
        });
    }

    @Test
    void aRescueRecoversFromStaleJournalsThatWereNotRestarted() {
        Site.run(1, 3, scratch, true, site -> {
            creditAll(site);
            revert(site, List.of(1, 2));

            rescue(site, List.of(1, 2));

            assertAllCredited(site);
        });
    }

    @Test
    void aScrubKeepsTheReplicasOfAShardThatCannotOpen() {
        Site.run(1, 3, scratch, true, site -> {
            // Without being founders, these nodes hold a majority of some shards.
            var added = List.of(site.cluster.join(), site.cluster.join());
            site.cluster.advance(Duration.ofSeconds(20));
            creditAll(site);
            revert(site, added);
            site.restartAll();
            site.cluster.advance(Duration.ofSeconds(60));

            assertThat(scrub(site).problems()).anyMatch(each -> each.contains("keeps the stale replicas"));

            // The stale journals alone must still have the actors that no longer answer.
            var answers = IntStream.range(0, ACCOUNTS)
                    .mapToObj(each -> Bank.account(site.node(0), each).askAsync(new Account.Audit()))
                    .toList();
            site.cluster.advance(Duration.ofSeconds(20));
            var lost = IntStream.range(0, ACCOUNTS)
                    .filter(each -> answers.get(each).isCompletedExceptionally())
                    .boxed()
                    .toList();
            rescue(site, added);
            assertThat(lost).isNotEmpty();
            lost.forEach(each -> eventuallyAnswered(
                    site.cluster,
                    () -> assertThat(Bank.account(site.node(0), each)
                                    .ask(new Account.Audit())
                                    .balance())
                            .isOne()));
        });
    }

    @Test
    void theOldReplicasAreDroppedOnceTheirShardsHaveOpenedElsewhere() {
        Site.run(1, 3, scratch, true, site -> {
            creditAll(site);
            revert(site, List.of(2));
            site.cluster.join();
            for (int i = 0; i < ACCOUNTS; i++) {
                var account = Bank.account(site.node(0), i);
                eventuallyAnswered(site.cluster, () -> account.ask(new Account.Close()));
            }
            site.restart(2);
            site.cluster.advance(Duration.ofSeconds(90));

            assertThat(scrub(site).problems()).noneMatch(each -> each.contains("stale"));

            site.kill(2);
            assertThat(replicasOn(site, 2)).isZero();
            for (int i = 0; i < ACCOUNTS; i++) {
                var account = Bank.account(site.node(0), i);
                eventuallyAnswered(
                        site.cluster,
                        () -> assertThat(account.ask(new Account.Audit()).balance())
                                .isZero());
            }
        });
    }
}
