package dev.casty.tests.repair;

import static dev.casty.inspect.RepairAction.CANCEL;
import static dev.casty.inspect.RepairAction.DROP;
import static dev.casty.tests.repair.Site.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.tests.fixtures.Storage;
import dev.casty.tests.repair.Shop.Step;
import org.junit.jupiter.api.Test;

/** A repair leaves alone the effects that have taken the place of its targets. */
class RepairTargetsTest {
    @Test
    void aBulkDropKeepsTheResultsOfTheCallsThatItEnds() {
        Site.run(Storage.FILE, Depth.of(1, 1, 20), site -> {
            int calls = 260; // more than one batch
            var kiosk = site.node(0).actor("kiosk", KioskRef.spec());
            kiosk.send(new Kiosk.Call(calls));
            site.advanceSeconds(5);

            var unfinished = ALL.ofActor(kiosk.path()).withStatus(Status.PENDING, Status.FAILING);
            assertThat(site.repair(DROP, unfinished)).isEqualTo(calls);
            site.world.isBroken = false;
            site.advanceSeconds(60);

            assertThat(kiosk.ask(new Kiosk.Notes())).hasSize(calls).containsOnly("Unknown");
            assertThat(site.booked()).isEmpty();
        });
    }

    @Test
    void cancelingAReminderKeepsTheOneThatHasReplacedIt() {
        Site.run(Storage.FILE, site -> {
            site.tell(1, Step.REMIND, 1);
            var listed = site.effects(ALL.ofActor(site.shop(1).path())).getFirst();
            site.advanceSeconds(1);
            site.tell(1, Step.REMIND, 1);

            assertThat(site.repair(CANCEL, EffectFilter.only(listed))).isZero();
            site.advanceSeconds(70);

            assertThat(site.notes(1)).containsExactly("ring 1");
        });
    }
}
