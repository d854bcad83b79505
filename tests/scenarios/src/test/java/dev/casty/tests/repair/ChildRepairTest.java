package dev.casty.tests.repair;

import static dev.casty.inspect.RepairAction.CANCEL;
import static dev.casty.inspect.RepairAction.DROP;
import static dev.casty.inspect.RepairAction.FIRE;
import static dev.casty.inspect.RepairAction.RESEND;
import static dev.casty.inspect.RepairAction.RETRY;
import static dev.casty.tests.repair.Site.ALL;
import static dev.casty.tests.repair.Site.DEAD;
import static dev.casty.tests.repair.Site.FAILING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.tests.fixtures.Storage;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The effects of a durable child can be repaired whether or not it and its parent are in memory. */
@Slow
class ChildRepairTest {
    enum InMemory {
        BOTH,
        PARENT,
        NEITHER
    }

    static Stream<Arguments> situations() {
        return Stream.of(Storage.values())
                .flatMap(storage -> Stream.of(InMemory.values()).map(each -> Arguments.of(storage, each)));
    }

    @ParameterizedTest
    @MethodSource("situations")
    void eachRepairTakesEffectOnce(Storage storage, InMemory inMemory) {
        Site.run(storage, site -> {
            var kiosk = open(site);
            var own = ALL.ofActor(kiosk.path());
            kiosk.send(new Kiosk.Book(-1));
            kiosk.send(new Kiosk.Book(-2));
            kiosk.send(new Kiosk.Remind("fired"));
            kiosk.send(new Kiosk.Remind("canceled"));
            site.advanceSeconds(5);
            arrange(site, kiosk, inMemory);
            var dead = site.effects(DEAD);
            assertThat(dead).extracting(EffectReport::actor).containsExactly(kiosk.path(), kiosk.path());
            site.world.isBroken = false;

            assertThat(site.repair(DROP, EffectFilter.only(dead.getFirst()))).isOne();
            assertThat(site.repair(CANCEL, own.containing("canceled"))).isOne();
            assertThat(site.repair(RESEND, DEAD)).isOne();
            assertThat(site.repair(RESEND, DEAD)).isZero();
            site.advanceSeconds(10);
            assertThat(site.booked()).as("without another spawn").containsExactly(-2);
            assertThat(site.repair(FIRE, own)).isOne();

            var reopened = open(site);
            site.advanceSeconds(5);
            assertThat(reopened.ask(new Kiosk.Notes())).containsExactly("fired");
            site.crashAll();
            assertThat(site.effects(own)).isEmpty();
            assertThat(site.booked()).containsExactly(-2);
        });
    }

    @ParameterizedTest
    @CsvSource({"FILE, false", "FILE, true", "REPLICAS, true", "SHARED, true"})
    void aFailingDeliveryIsDroppedOrRetried(Storage storage, boolean isStopped) {
        Site.run(storage, site -> {
            var kiosk = open(site);
            Stream.of(-1, -2, 3).forEach(each -> kiosk.send(new Kiosk.Insist(each)));
            site.advanceSeconds(5);
            if (isStopped) {
                kiosk.send(new Kiosk.Close());
                site.advanceSeconds(40);
            }

            assertThat(site.repair(DROP, FAILING)).isOne();
            site.advanceSeconds(5);
            site.world.isBroken = false;
            assertThat(site.repair(RETRY, FAILING)).isOne();
            site.advanceSeconds(5);

            assertThat(site.booked()).containsExactly(-2, 3);
            assertThat(site.effects(ALL)).isEmpty();
        });
    }

    private static KioskRef open(Site site) {
        return MallRef.of(site.node(0)).ask(new Mall.Open());
    }

    private static void arrange(Site site, KioskRef kiosk, InMemory inMemory) {
        open(site); // restarts the parent's idle timeout
        if (inMemory != InMemory.BOTH) {
            kiosk.send(new Kiosk.Close());
        }
        site.advanceSeconds(inMemory == InMemory.NEITHER ? 30 : 1);
        assertThat(isInMemory(site, kiosk.path())).isEqualTo(inMemory == InMemory.BOTH);
        assertThat(isInMemory(site, MallRef.of(site.node(0)).path())).isEqualTo(inMemory != InMemory.NEITHER);
    }

    private static boolean isInMemory(Site site, String path) {
        return site.await(site.operations().state(path)).orElseThrow().inMemory();
    }
}
