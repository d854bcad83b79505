package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.AskException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.evolution.Baskets.Crash;
import dev.casty.tests.evolution.Baskets.Lock;
import dev.casty.tests.evolution.Baskets.Put;
import dev.casty.tests.evolution.Baskets.Remove;
import dev.casty.tests.evolution.Baskets.Show;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Migrations on one node, in combination with edits, snapshots, failures, passivation and rollbacks. */
class MigrationTest {
    private static final String FIRST = "{tea=Line[price=EUR 4]} [tea, cup] 2";
    private static final String SECOND = "{tea=Line[amount=4, currency=EUR]} [tea, cup] 200";
    private static final String THIRD = "{tea=4} EUR [tea, cup] 200";

    private final MemoryJournal journal = new MemoryJournal();
    private final AtomicInteger failingStarts = new AtomicInteger();

    private void run(Consumer<Simulation> release) {
        Simulation.run(
                1, journal, simulation -> release.accept(simulation.provide(AtomicInteger.class, failingStarts)));
    }

    private static FirstBasketRef first(Simulation simulation) {
        return simulation.actor("basket", FirstBasketRef.spec());
    }

    private static SecondBasketRef second(Simulation simulation) {
        return simulation.actor("basket", SecondBasketRef.spec());
    }

    private static String third(Simulation simulation) {
        return simulation.actor("basket", ThirdBasketRef.spec()).ask(new Show());
    }

    private static void fill(Simulation simulation) {
        var basket = first(simulation);
        basket.ask(new Put("tea", "EUR 4"));
        basket.ask(new Put("cup", "EUR 9"));
        basket.ask(new Remove("cup"));
    }

    private List<Entry> entries() {
        try (var open = journal.open()) {
            return open.read("/basket").entries();
        }
    }

    private List<String> payloads() {
        return entries().stream()
                .map(each -> HexFormat.of().formatHex(each.payload()))
                .toList();
    }

    private void assertRefused(Consumer<Simulation> release, String... words) {
        var before = payloads();
        run(simulation -> assertThatThrownBy(() -> release.accept(simulation))
                .isInstanceOf(AskException.class)
                .extracting(Evolution::messages)
                .asString()
                .contains(words));
        assertThat(payloads()).isEqualTo(before);
    }

    @Test
    void aStateIsMigratedOnceEvenIfItIsOnlyRead() {
        run(MigrationTest::fill);

        run(simulation -> assertThat(second(simulation).ask(new Show())).isEqualTo(SECOND));
        var migrated = payloads();
        run(simulation -> assertThat(second(simulation).ask(new Show())).isEqualTo(SECOND));

        assertThat(payloads()).hasSize(1).isEqualTo(migrated);
    }

    @Test
    void editsAfterASnapshotAreMigratedAndNewEditsFollowTheMigration() {
        run(simulation -> {
            for (int i = 0; i < 200; i++) {
                first(simulation).ask(new Put("sku" + i, "EUR " + i));
            }
            first(simulation).ask(new Remove("sku0"));
        });
        assertThat(entries()).extracting(Entry::kind).startsWith(Entry.Kind.SNAPSHOT, Entry.Kind.CHANGE);

        run(simulation -> second(simulation).ask(new Put("last", "USD 7")));
        assertThat(entries()).extracting(Entry::kind).containsExactly(Entry.Kind.SNAPSHOT, Entry.Kind.CHANGE);

        run(simulation -> assertThat(second(simulation).ask(new Show()))
                .startsWith("{sku1=Line[amount=1, currency=EUR]")
                .contains("sku199=Line[amount=199, currency=EUR], last=Line[amount=7, currency=USD]} [sku0, sku1, ")
                .endsWith("sku199, last] 20100"));
    }

    @Test
    void migrationsAreChained() {
        run(MigrationTest::fill);

        run(simulation -> assertThat(third(simulation)).isEqualTo(THIRD));
        run(simulation -> assertThat(third(simulation)).isEqualTo(THIRD));
    }

    @Test
    void aStateThatWasCreatedInALaterVersionSkipsEarlierMigrations() {
        run(simulation -> {
            second(simulation).ask(new Put("tea", "EUR 4"));
            second(simulation).ask(new Put("cup", "EUR 9"));
        });

        run(simulation -> assertThat(third(simulation)).isEqualTo("{cup=9, tea=4} EUR [tea, cup] 200"));
    }

    @Test
    void aCrashAtAnyPointLeavesTheOldStateOrTheNewOne() {
        Seeds.forEach(
                Depth.of(20, 100, 2000),
                seed -> Simulation.run(seed, new MemoryJournal(), simulation -> {
                    simulation.provide(AtomicInteger.class, failingStarts);
                    fill(simulation);
                    simulation.crash();
                    simulation.slowDisk(Duration.ZERO, Duration.ofMillis(4));

                    var put = second(simulation).askAsync(new Put("pot", "EUR 20"));
                    simulation.advance(Duration.ofNanos(Math.floorMod(seed * 370_000, 8_000_000)));
                    simulation.runPartly();
                    boolean isAcknowledged = put.isDone() && !put.isCompletedExceptionally();
                    simulation.crash();

                    var withPut = "{pot=20, tea=4} EUR [tea, cup, pot] 300";
                    var recovered = third(simulation);
                    assertThat(recovered).isIn(withPut, isAcknowledged ? withPut : THIRD);
                    simulation.crash();
                    assertThat(third(simulation)).isEqualTo(recovered);
                }));
    }

    @Test
    void theFirstFieldsOfAStateThatHadNoneAreNotMigratedLater() {
        run(simulation -> simulation.actor("basket", EmptyBasketRef.spec()).ask(new Baskets.Expire()));
        run(simulation -> second(simulation).ask(new Put("tea", "EUR 4")));

        run(simulation -> assertThat(second(simulation).ask(new Show())).endsWith("[tea] 100"));
    }

    @Test
    void aMigrationThatCouldNotBeWrittenIsRepeated() {
        run(MigrationTest::fill);

        run(simulation -> {
            simulation.fillDisk(true);
            var basket = second(simulation);
            assertThatThrownBy(() -> basket.ask(new Show())).isInstanceOf(AskException.class);
            simulation.fillDisk(false);
            simulation.advance(Duration.ofMinutes(1));
            basket.ask(new Put("pot", "EUR 20"));
        });

        run(simulation -> assertThat(third(simulation)).isEqualTo("{pot=20, tea=4} EUR [tea, cup, pot] 300"));
    }

    @Test
    void aMigrationThatThrowsLosesNothing() {
        run(simulation -> {
            fill(simulation);
            first(simulation).ask(new Put("gift", Baskets.UNPARSABLE));
        });

        assertRefused(
                MigrationTest::third,
                "the migration of migration.Basket from version 1 failed: java.io.IOException: not a price");

        run(simulation -> first(simulation).ask(new Remove("gift")));
        run(simulation -> assertThat(third(simulation)).isEqualTo("{tea=4} EUR [tea, cup, gift] 300"));
    }

    @Test
    void aFailureInTheSecondMigrationAlsoDiscardsTheFirst() {
        run(simulation -> {
            fill(simulation);
            first(simulation).ask(new Remove("tea"));
        });

        assertRefused(MigrationTest::third, "from version 2 failed: java.util.NoSuchElementException");
    }

    @Test
    void aRestartDoesNotMigrateTwice() {
        run(MigrationTest::fill);
        failingStarts.set(1);

        run(simulation -> {
            var basket = second(simulation);
            assertThat(basket.ask(new Show())).isEqualTo(SECOND);
            assertThatThrownBy(() -> basket.ask(new Put("gift", Baskets.UNPARSABLE)))
                    .hasRootCauseMessage("not a price");
            assertThat(basket.ask(new Show())).isEqualTo(SECOND);
        });

        run(simulation -> assertThat(second(simulation).ask(new Show())).isEqualTo(SECOND));
    }

    @Test
    void theOldStateSurvivesIfTheActorNeverStarts() {
        run(MigrationTest::fill);
        failingStarts.set(Integer.MAX_VALUE);

        assertRefused(simulation -> second(simulation).ask(new Show()), "failed to start");

        run(simulation -> assertThat(first(simulation).ask(new Show())).isEqualTo(FIRST));
    }

    @Test
    void aMigratedStateSurvivesPassivation() {
        run(MigrationTest::fill);

        run(simulation -> {
            var basket = simulation.actor("basket", SecondBasketRef.spec().passivateAfter(Duration.ofSeconds(1)));
            basket.ask(new Put("pot", "EUR 20"));
            int starts = -failingStarts.get();
            simulation.advance(Duration.ofMinutes(1));

            assertThat(basket.ask(new Show())).endsWith("[tea, cup, pot] 300");
            assertThat(-failingStarts.get()).isEqualTo(starts + 1);
        });
    }

    @Test
    void behaviorsAndRemindersAreKept() {
        run(simulation -> {
            fill(simulation);
            first(simulation).ask(new Lock());
        });
        run(simulation -> {
            second(simulation);
            simulation.runUntilIdle();
        });
        assertThat(entries().getFirst().kind()).isEqualTo(Entry.Kind.SNAPSHOT);

        run(simulation -> {
            var basket = second(simulation);
            simulation.advance(Duration.ofHours(2));
            assertThat(basket.ask(new Show())).endsWith("[tea, cup, expired] 200");
        });
    }

    @Test
    void anOlderReleaseRejectsAMigratedState() {
        run(MigrationTest::fill);
        run(MigrationTest::third);

        assertRefused(simulation -> first(simulation).ask(new Show()), "has version 3, but this class has version 1");
        assertRefused(simulation -> second(simulation).ask(new Show()), "has version 3, but this class has version 2");
    }

    @Test
    void anOlderReleaseCanReuseTheNameOfADeletedState() {
        run(MigrationTest::fill);
        run(simulation -> second(simulation).ask(new Remove("tea")));

        run(MigrationTest::fill);

        run(simulation -> assertThat(second(simulation).ask(new Show())).isEqualTo(SECOND));
    }

    @Test
    void anOlderReleaseCanRestartAStateThatItCreatedOverANewerTombstone() {
        run(MigrationTest::fill);
        run(simulation -> {
            simulation.actor("remover", BasketRemoverRef.spec()).ask(new Remove("tea"));
            simulation.advance(Duration.ofSeconds(1));
        });
        assertThat(entries()).isNotEmpty();

        run(simulation -> {
            var basket = simulation.actor("basket", EmptyBasketRef.spec());
            basket.ask(new Baskets.Expire());
            basket.send(new Crash());

            assertThatNoException().isThrownBy(() -> basket.ask(new Baskets.Expire()));
        });
    }

    @Test
    void aMigrationCanBeDeletedOnceNoStateNeedsIt() {
        run(MigrationTest::fill);
        assertRefused(
                simulation -> simulation.actor("basket", TidyBasketRef.spec()).ask(new Show()),
                "needs a migration from version 1");

        run(simulation -> second(simulation).ask(new Show()));

        run(simulation -> assertThat(
                        simulation.actor("basket", TidyBasketRef.spec()).ask(new Show()))
                .isEqualTo("200"));
    }

    @Test
    void aMigrationNeverMisreadsAField() {
        run(MigrationTest::fill);

        assertRefused(
                simulation ->
                        simulation.actor("basket", MistakenBasketRef.spec()).ask(new Show()),
                "the field fee can't be read: it was written as long, but is now Duration");
    }

    @Test
    void aMigrationIsSkippedIfTheStateHasNoneOfItsFieldsAndOtherwiseGetsZero() {
        run(MigrationTest::fill);

        run(simulation -> assertThat(
                        simulation.actor("basket", LateBasketRef.spec()).ask(new Show()))
                .isEqualTo("10 2"));
    }

    @Test
    void theValueOfASaveStateMethodIsMigrated() {
        run(simulation -> simulation.actor("meter", FirstMeterRef.spec()).ask(new Put("", "kWh 12")));

        for (int start = 0; start < 2; start++) {
            run(simulation -> assertThat(
                            simulation.actor("meter", SecondMeterRef.spec()).ask(new Show()))
                    .isEqualTo("Line[amount=12, currency=kWh]"));
        }
    }
}
