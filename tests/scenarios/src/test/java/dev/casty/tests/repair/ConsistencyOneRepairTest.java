package dev.casty.tests.repair;

import static dev.casty.inspect.RepairAction.DROP;
import static dev.casty.inspect.RepairAction.RESEND;
import static dev.casty.tests.repair.Site.ALL;
import static dev.casty.tests.repair.Site.DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.inspect.RepairResult;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.fixtures.Storage;
import dev.casty.tests.repair.Shop.Step;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Dead letters are not resent from a state that can have several versions. */
class ConsistencyOneRepairTest {
    private static final ClusterScope ONE = ClusterScope.replicas(3).consistency(Consistency.ONE);

    static Stream<ClusterScope> scopes() {
        return Stream.of(ONE, ONE.passivateAfter(Duration.ofSeconds(2)));
    }

    @ParameterizedTest
    @MethodSource("scopes")
    void aResendIsRefusedOnBothSidesOfAPartitionAndAfterIt(ClusterScope scope) {
        Seeds.forEach(
                Depth.of(1, 2, 100),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    var site = new Site(cluster);
                    var kiosk = kioskWithDeadLetter(site, scope);
                    var own = DEAD.ofActor(kiosk.path());

                    cluster.isolate(2);
                    site.advanceSeconds(30);
                    for (int node = 1; node <= 2; node++) {
                        var result = site.await(
                                site.node(node).inspector().operations().repair(RESEND, own));
                        assertRefused(result, kiosk);
                        assertThat(result.repaired()).isZero();
                    }
                    cluster.heal();
                    site.advanceSeconds(60);

                    var bulk = site.await(site.operations().repair(RESEND, DEAD));
                    site.advanceSeconds(5);
                    assertRefused(bulk, kiosk);
                    assertThat(site.booked()).as("the sender with a quorum").containsExactly(-2);

                    kiosk.send(new Kiosk.Book(-1));
                    assertThat(site.repair(DROP, own)).isOne();
                    site.advanceSeconds(5);
                    assertThat(site.booked()).containsExactly(-2, -1);
                    assertThat(site.effects(ALL)).isEmpty();
                }));
    }

    @Test
    void aSharedJournalAllowsTheResendBecauseItHasOnlyOneVersion() {
        Site.run(Storage.SHARED, site -> {
            kioskWithDeadLetter(site, ONE);

            assertThat(site.repair(RESEND, DEAD)).isEqualTo(2);
            site.advanceSeconds(10);

            assertThat(site.booked()).containsExactlyInAnyOrder(-1, -2);
        });
    }

    /** Also leaves a dead letter in a shop, which has the default consistency level. */
    private static KioskRef kioskWithDeadLetter(Site site, ClusterScope scope) {
        var kiosk = site.node(0).actor("kiosk", KioskRef.spec().scope(scope));
        kiosk.send(new Kiosk.Book(-1));
        site.tell(1, Step.BOOK, -2);
        site.advanceSeconds(15);
        site.world.isBroken = false;
        return kiosk;
    }

    private static void assertRefused(RepairResult result, KioskRef kiosk) {
        assertThat(result.failed()).isOne();
        assertThat(result.problems())
                .singleElement()
                .asString()
                .contains(kiosk.path(), "consistency level ONE", "send a new message");
    }
}
