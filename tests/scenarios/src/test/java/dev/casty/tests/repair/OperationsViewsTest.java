package dev.casty.tests.repair;

import static dev.casty.inspect.RepairAction.DROP;
import static dev.casty.inspect.RepairAction.RESEND;
import static dev.casty.tests.repair.Site.ALL;
import static dev.casty.tests.repair.Site.DEAD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.casty.SystemEvent;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.inspect.ActorState;
import dev.casty.inspect.EffectPage;
import dev.casty.inspect.StateField;
import dev.casty.inspect.Value;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.fixtures.Storage;
import dev.casty.tests.repair.Shop.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The views of effects, states and nodes. */
class OperationsViewsTest {
    @ParameterizedTest
    @EnumSource
    void passivatedActorsAreFoundAndPagedAfterARestartWithoutBeingActivated(Storage storage) {
        Site.run(storage, site -> {
            IntStream.rangeClosed(1, 12).forEach(each -> site.tell(each, Step.BOOK, -each));
            site.advanceSeconds(15);
            site.crashAll();
            int starts = site.world.shopStarts.get();

            var senders = new ArrayList<String>();
            var cursor = "";
            do {
                var page = site.await(site.operations().effects(ALL, cursor, 5));
                assertThat(page.groups()).extracting(EffectPage.Group::count).containsExactly(12L);
                page.effects().forEach(each -> senders.add(each.actor()));
                cursor = page.next();
            } while (!cursor.isEmpty());
            var found = new ArrayList<String>();
            do {
                var page = site.await(site.operations().search("outlet-1", cursor, 2));
                page.actors().forEach(each -> found.add(each.path()));
                cursor = page.next();
            } while (!cursor.isEmpty());

            assertThat(senders).hasSize(12).doesNotHaveDuplicates().isSorted();
            assertThat(found)
                    .hasSize(4)
                    .doesNotHaveDuplicates()
                    .startsWith(site.shop(1).path());
            assertThat(site.state(7).fields()).contains(new StateField("runs", "int", new Value.Literal("1")));
            assertThat(site.world.shopStarts).hasValue(starts);
            for (var path :
                    List.of("", "nothing", "/", "bad-3:/x", site.shop(99).path())) {
                assertThat(site.await(site.operations().state(path))).isEmpty();
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void aStateShowsItsHistoryRequestsAndEventsButNoSecrets(Storage storage) {
        Site.run(storage, site -> {
            site.shop(1).once("secret-id").ask(new Shop.Run(Step.EMIT, 1));
            var before = site.node(0).clock().instant();
            site.tell(1, Step.REMIND, 5);

            var state = site.state(1);

            assertThat(state.toString()).doesNotContain("hunter2", "secret-id");
            assertThat(state.requests())
                    .extracting(ActorState.HandledRequest::message)
                    .containsExactly("Shop.Run");
            assertThat(state.events()).extracting(ActorState.Event::type).containsExactly("Shop.Sold");
            var last = state.history().getLast();
            assertThat(last.message()).isEqualTo("Run");
            assertThat(last.parts()).contains("reminders");
            assertThat(last.time())
                    .isBetween(before.minusMillis(1), site.node(0).clock().instant());
            assertThat(site.await(site.operations().nodes())).hasSize(site.size).allSatisfy(each -> {
                assertThat(each.storedActors()).isOne();
                assertThat(each.uptime()).isPositive();
                assertThat(each.lease() == null).isEqualTo(storage == Storage.FILE);
            });
        });
    }

    @ParameterizedTest
    @EnumSource
    void theHistoryShowsAnEventThatIsStoredRelativeToThePreviousOne(Storage storage) {
        Site.run(storage, site -> {
            site.tell(1, Step.EMIT, 1);
            site.tell(1, Step.EMIT, 2);

            var state = site.state(1);

            assertThat(state.events()).hasSize(2);
            assertThat(state.history()).anyMatch(each -> each.parts().contains("events"));
        });
    }

    @ParameterizedTest
    @EnumSource
    void anActorIsRestartedAndPassivatedOnItsNode(Storage storage) {
        Site.run(storage, site -> {
            site.tell(1, Step.REMIND, 5);
            var path = site.shop(1).path();
            var restarts = new AtomicInteger();
            IntStream.range(0, site.size)
                    .forEach(each -> site.node(each)
                            .events()
                            .subscribe(SystemEvent.ActorRestarted.class, event -> restarts.incrementAndGet()));

            for (int round = 0; round < 5; round++) {
                assertThat(site.await(site.operations().restart(path)).repaired())
                        .isOne();
                site.advanceMillis(50);
            }
            assertThat(site.await(site.operations().passivate(path)).repaired()).isOne();
            site.advanceMillis(100);

            assertThat(restarts).hasValue(5);
            assertThat(site.await(site.operations().restart(path)).problems())
                    .containsExactly(path + ": it is not in memory");
            assertThat(site.shop(1).ask(new Shop.Run(Step.INSIST, -1))).isEqualTo(2);
            assertThat(site.await(site.operations().passivate(path)).problems().toString())
                    .contains("not idle");
        });
    }

    @Test
    void theViewsAnswerAndReportGapsWhileTheDatabaseIsDown() {
        Seeds.forEach(
                Depth.of(1, 1, 100),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 2, cluster -> {
                    var site = new Site(cluster);
                    site.tell(1, Step.BOOK, -1);
                    site.advanceSeconds(5);
                    assertThat(site.effects(DEAD)).hasSize(1);

                    cluster.stopJournal(true);
                    site.advanceSeconds(15);
                    assertThat(site.page(DEAD).gaps()).isNotEmpty();
                    assertThat(site.await(site.operations().repair(RESEND, DEAD))
                                    .isComplete())
                            .isFalse();
                    assertThat(site.await(site.operations().nodes()))
                            .hasSize(2)
                            .allMatch(each -> Duration.ZERO.equals(each.lease())
                                    && !each.problems().isEmpty());

                    cluster.stopJournal(false);
                    site.advanceSeconds(30);
                    assertThat(site.effects(DEAD)).hasSize(1);
                }));
    }

    @Test
    void theDeadLettersOfALostNodeAreListedByTheNextOwners() {
        Seeds.forEach(
                Depth.of(1, 1, 100),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    var site = new Site(cluster);
                    IntStream.rangeClosed(1, 9).forEach(each -> site.tell(each, Step.BOOK, -each));
                    site.advanceSeconds(15);

                    cluster.kill(2);
                    assertThat(site.page(DEAD).gaps()).isNotEmpty();
                    site.advanceSeconds(20);
                    site.page(DEAD); // the survivors may first have to watch the lease expire
                    site.advanceSeconds(10);

                    assertThat(site.effects(DEAD)).hasSize(9);
                }));
    }

    @Test
    void invalidArgumentsAreRefused() {
        Site.run(Storage.FILE, 1, site -> {
            var operations = site.operations();

            assertThatIllegalArgumentException().isThrownBy(() -> site.await(operations.effects(ALL, "nonsense", 1)));
            assertThatIllegalArgumentException().isThrownBy(() -> site.await(operations.search("", "", 0)));
            assertThatIllegalArgumentException().isThrownBy(() -> site.await(operations.repair(DROP, ALL)));
        });
    }
}
