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

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.EffectReport.Kind;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.Value;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import dev.casty.tests.repair.Shop.Step;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Repairs keep the guarantees of durable actors. */
@Slow
class RepairTest {
    @ParameterizedTest
    @EnumSource
    void deadLettersAreResentOnceAndInOrderWhetherOrNotTheirActorIsInMemory(Storage storage) {
        Site.run(storage, site -> {
            site.tell(1, Step.REMIND, 1);
            site.tell(1, Step.BOOK, -1, -2);
            site.advanceSeconds(30);
            assertThat(site.state(1).inMemory()).isFalse();
            assertThat(site.figure("casty.effects.dead")).isEqualTo(2);
            site.tell(2, Step.STASH, 0); // keeps it in memory
            site.tell(2, Step.BOOK, -3, 4, -5);
            site.advanceSeconds(5);
            assertThat(site.effects(DEAD)).hasSize(4).allSatisfy(each -> {
                assertThat(each.message()).isEqualTo("Till.Book");
                assertThat(each.attempts()).isGreaterThanOrEqualTo(2);
                assertThat(each.age(site.node(0).clock().instant())).isPositive();
                assertThat(each.lastError()).endsWith("the table is missing");
            });

            site.world.isBroken = false;
            assertThat(site.repair(RESEND, ALL)).isEqualTo(4);
            assertThat(site.repair(RESEND, ALL)).isZero();
            site.advanceSeconds(30);

            assertThat(site.booked()).hasSize(5).containsSubsequence(-1, -2).containsSubsequence(4, -3, -5);
            assertThat(site.state(1).fields().toString()).contains("ring 1");
            assertThat(site.figure("casty.effects.dead")).isZero();
        });
    }

    @ParameterizedTest
    @EnumSource
    void concurrentResendsThatRaceWithMessagesAndACrashTakeEffectOnce(Storage storage) {
        Site.run(storage, Depth.of(1, storage == Storage.FILE ? 50 : 4, 500), site -> {
            int shops = 8;
            IntStream.rangeClosed(1, shops).forEach(each -> site.tell(each, Step.BOOK, -each, -each - shops));
            site.advanceSeconds(site.random.nextBoolean() ? 5 : 30);
            assertThat(site.effects(DEAD)).hasSize(2 * shops);
            site.world.isBroken = false;

            for (int node = 0; node < 2; node++) {
                var _ = site.node(node).inspector().operations().repair(RESEND, DEAD);
            }
            for (int left = site.random.nextInt(20); left > 0; left--) {
                site.shop(1 + site.random.nextInt(shops)).send(new Shop.Run(Step.REMIND, 600));
                site.advanceMillis(site.random.nextInt(4));
            }
            site.crash(site.random.nextInt(site.size));
            site.advanceSeconds(20);
            site.repair(RESEND, DEAD);
            site.advanceSeconds(30);

            assertThat(site.booked()).hasSize(2 * shops).doesNotHaveDuplicates();
            assertThat(site.effects(ALL)).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aDropIsReportedAndDurableAndUnblocksItsChannel(Storage storage) {
        Site.run(storage, site -> {
            var drops = site.drops();
            site.tell(1, Step.BOOK, -1);
            site.tell(2, Step.INSIST, -2, 3, 4, 5);
            site.tell(3, Step.EMIT, -6, 7);
            site.tell(4, Step.STASH, 0);
            site.advanceSeconds(15);
            var waiting = site.effects(ALL.ofKind(Kind.DELIVERY).withStatus(Status.PENDING));
            assertThat(waiting).hasSize(3);

            assertThat(site.repair(DROP, EffectFilter.only(waiting.get(1)))).isOne();
            assertThat(site.repair(DROP, ALL.withStatus(Status.FAILING, Status.DEAD_LETTER)))
                    .isEqualTo(3);
            assertThat(site.repair(DROP, ALL.withStatus(Status.PENDING).ofKind(Kind.STASHED)))
                    .isOne();
            site.advanceSeconds(15);

            assertThat(drops).hasSize(5);
            assertThat(site.booked()).containsExactly(3, 5);
            site.world.isBroken = false;
            site.crashAll();
            assertThat(site.effects(ALL)).isEmpty();
            assertThat(site.booked()).containsExactly(3, 5);
            assertThat(site.world.exported).containsExactly(7);
        });
    }

    @ParameterizedTest
    @EnumSource
    void failingEffectsAreRetriedAtOnceAndADroppedCallEndsAsUnknown(Storage storage) {
        Site.run(storage, site -> {
            site.tell(1, Step.INSIST, -1);
            site.tell(2, Step.EMIT, -2, 3);
            site.tell(3, Step.CALL, -4);
            site.tell(4, Step.CALL, -5);
            site.advanceSeconds(5);
            assertThat(site.effects(FAILING))
                    .allMatch(each -> each.lastError().contains("the table is missing"))
                    .extracting(EffectReport::kind)
                    .containsExactly(Kind.DELIVERY, Kind.EVENT, Kind.CALL, Kind.CALL);
            assertThat(site.figure("casty.effects.pending.oldest")).isGreaterThanOrEqualTo(5);

            site.world.isBroken = false;
            assertThat(site.repair(DROP, FAILING.ofActor(site.shop(4).path()))).isOne();
            assertThat(site.repair(RETRY, ALL)).isEqualTo(3);

            assertThat(site.booked()).containsExactlyInAnyOrder(-1, -4);
            assertThat(site.world.exported).containsExactly(-2, 3);
            assertThat(site.notes(3)).containsExactly("Done");
            assertThat(site.notes(4)).containsExactly("Unknown");
            assertThat(site.effects(ALL)).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aReminderIsFiredOnceOrCanceled(Storage storage) {
        Site.run(storage, site -> {
            site.tell(2, Step.STASH, 0); // keeps it in memory
            for (int shop = 1; shop <= 2; shop++) {
                site.tell(shop, Step.REMIND, 1, 2);
                site.tell(shop, Step.REPEAT, 3);
                site.advanceSeconds(5);
                var own = ALL.ofActor(site.shop(shop).path()).ofKind(Kind.REMINDER);
                var tick =
                        EffectFilter.only(site.effects(own.containing("TICK")).getFirst());

                assertThat(site.repair(CANCEL, own.containing("ring @ 1"))).isOne();
                assertThat(site.repair(FIRE, tick)).isOne();
                assertThat(site.repair(FIRE, tick)).isZero();

                assertThat(site.state(shop).fields().toString()).containsOnlyOnce("ring 3");
                assertThat(site.effects(own))
                        .hasSize(2)
                        .noneMatch(each -> each.id().startsWith("ring @ 1"));
                assertThat(site.repair(CANCEL, tick))
                        .as("with the id of an earlier tick")
                        .isOne();
                assertThat(site.effects(own)).hasSize(1);
            }
            assertThat(site.effects(ALL.ofKind(Kind.REMINDER))).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void resendingTheDeadLetterOfADeletedActorDoesNotReviveIt(Storage storage) {
        Site.run(storage, site -> {
            site.tell(1, Step.BOOK, -1);
            site.tell(1, Step.DELETE, 0);
            site.advanceSeconds(20);
            int starts = site.world.shopStarts.get();
            site.world.isBroken = false;

            assertThat(site.repair(RESEND, DEAD)).isOne();

            assertThat(site.booked()).containsExactly(-1);
            assertThat(site.world.shopStarts).hasValue(starts);
            assertThat(site.state(1).deleted()).isTrue();
            assertThat(site.await(site.operations().search("outlet", "", 10)).actors())
                    .isEmpty();
        });
    }

    @Test
    void aBulkResendEndsAlthoughItsMessagesFailAgain() {
        Site.run(Storage.FILE, 1, site -> {
            site.tell(1, Step.BOOK, IntStream.range(-260, 0).toArray());
            site.advanceSeconds(60);

            assertThat(site.repair(RESEND, DEAD)).isEqualTo(260);
            site.advanceSeconds(60);

            assertThat(site.page(ALL).deadLetters()).isEqualTo(260);
        });
    }

    @Test
    void theEffectsOfARemovedClassAndThoseForItNameTheClassAndCanBeEnded() {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, simulation -> {
            var site = new Site(simulation);
            site.tell(1, Step.REPEAT, 1);
            site.tell(1, Step.BOOK, -1);
            site.tell(2, Step.INSIST, -2, 3);
            site.tell(3, Step.BOOK, 4);
            site.advanceSeconds(1);
        });
        rename(journal, "/outlet-1", "repair.Shop");
        rename(journal, "/outlet-2", "repair.Till");
        rename(journal, "/outlet-3", "repair.Shop");

        Simulation.run(2, journal, simulation -> {
            var site = new Site(simulation);
            site.advanceSeconds(200);
            assertThat(site.effects(FAILING))
                    .allMatch(each -> each.lastError().contains("no actor class dev.casty.tests.repair.Gone"))
                    .extracting(EffectReport::kind)
                    .containsExactly(Kind.REMINDER, Kind.DELIVERY, Kind.DELIVERY, Kind.CLEANUP);
            assertThat(site.figure("casty.stranded.actors")).isEqualTo(2);
            assertThat(site.state(1).fields()).isNotEmpty().allMatch(each -> each.value() instanceof Value.Hidden);

            assertThat(site.repair(CANCEL, FAILING)).isOne();
            assertThat(site.repair(DROP, ALL.withStatus(Status.FAILING, Status.DEAD_LETTER)))
                    .isEqualTo(4);
            site.advanceSeconds(200);

            assertThat(site.effects(ALL)).isEmpty();
            assertThat(site.figure("casty.stranded.actors") + site.figure("casty.effects.stuck"))
                    .isZero();
        });
    }

    /** Replaces a class name in a stored state by one of the same length that doesn't exist. */
    private static void rename(MemoryJournal journal, String key, String name) {
        try (var open = journal.open()) {
            for (var entry : open.read(key).entries()) {
                var renamed = new String(entry.payload(), StandardCharsets.ISO_8859_1)
                        .replace(name, "repair.Gone")
                        .getBytes(StandardCharsets.ISO_8859_1);
                System.arraycopy(renamed, 0, entry.payload(), 0, renamed.length);
            }
        }
    }
}
