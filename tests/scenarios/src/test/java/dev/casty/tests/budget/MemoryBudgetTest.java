package dev.casty.tests.budget;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.casty.ActorSystem;
import dev.casty.Provider;
import dev.casty.cluster.ClusterConfig;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Durable keyed actors are a cache of bounded size. */
@Slow
class MemoryBudgetTest {
    private static final int CHARACTERS = 25_000;

    /** A document takes twice its characters, so this is room for less than 20 of them. */
    private static final int BUDGET = 1_000_000;

    private static final int FITTING = 20;

    private static final class Residents implements SystemListener {
        final List<String> started = new ArrayList<>();
        int now;
        int peak;

        @Override
        public void actorStarted(ActorInfo actor) {
            started.add(actor.path());
            peak = Math.max(peak, ++now);
        }

        @Override
        public void actorStopped(ActorInfo actor, boolean passivated) {
            now--;
        }
    }

    private static void simulate(Consumer<Simulation> test) {
        Simulation.run(1, new MemoryJournal(), simulation -> test.accept(simulation.memoryBudget(BUDGET)));
    }

    private static Residents residentsOf(ActorSystem system) {
        var residents = new Residents();
        system.listen(residents);
        return residents;
    }

    private static void write(ActorSystem system, int from, int to) {
        IntStream.range(from, to).forEach(each -> DocumentRef.of(system, each).ask(new Document.Write(CHARACTERS)));
    }

    private static int read(ActorSystem system, int number) {
        return DocumentRef.of(system, number).ask(new Document.Read());
    }

    private static List<CompletableFuture<Integer>> readAtOnce(ActorSystem system, int count, Duration timeout) {
        return IntStream.range(0, count)
                .mapToObj(each -> DocumentRef.of(system, each).askAsync(new Document.Read(), timeout))
                .toList();
    }

    private static double figure(ActorSystem system, String name) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals(name))
                .mapToDouble(Figure::value)
                .sum();
    }

    @Test
    void aScanStaysWithinTheBudgetAndLosesNoState() {
        simulate(simulation -> {
            var system = simulation.system();
            var residents = residentsOf(system);

            write(system, 0, 100);

            assertThat(IntStream.range(0, 100).map(each -> read(system, each))).containsOnly(CHARACTERS);
            assertThat(residents.peak).isBetween(FITTING / 2, FITTING);
            assertThat(figure(system, "casty.memory.used")).isBetween(BUDGET / 2.0, (double) BUDGET);
            assertThat(figure(system, "casty.memory.evictions")).isEqualTo(200 - residents.now);
            assertThat(system.health().reasons()).isEmpty();
        });
    }

    @Test
    void eachNodeOfAClusterStaysWithinItsBudget() {
        Consumer<ClusterSimulation> test = cluster -> {
            cluster.memoryBudget(BUDGET / 4);
            var residents = residentsOf(cluster.node(1));

            write(cluster.node(0), 0, 60);

            assertThat(IntStream.range(0, 60).map(each -> read(cluster.node(2), each)))
                    .containsOnly(CHARACTERS);
            assertThat(residents.started).hasSizeGreaterThan(FITTING);
            assertThat(residents.peak).isLessThanOrEqualTo(FITTING / 4 + 1);
        };

        ClusterSimulation.runWithSharedJournal(1, 3, test);
        ClusterSimulation.run(1, 3, test);
    }

    @Test
    void aScanThatUsesEachActorTwiceDoesNotEvictBusyActors() {
        simulate(simulation -> {
            var system = simulation.system();
            write(system, 0, 10);
            simulation.advance(ofSeconds(2));
            IntStream.range(0, 10).forEach(each -> read(system, each));
            var residents = residentsOf(system);

            for (int each = 100; each < 200; each++) {
                write(system, each, each + 1);
                simulation.advance(ofMillis(1));
                read(system, each);
                simulation.advance(ofMillis(10));
            }
            IntStream.range(0, 10).forEach(each -> read(system, each));

            assertThat(residents.started).hasSize(100);
        });
    }

    @Test
    void actorsThatBecomeBusyDisplaceThoseThatWere() {
        simulate(simulation -> {
            var system = simulation.system();
            for (int round = 0; round < 8; round++) {
                int first = round < 2 ? 0 : 100;
                for (int each = first; each < first + 12; each++) {
                    write(system, each, each + 1);
                    simulation.advance(ofSeconds(2));
                    read(system, each);
                }
            }
            var residents = residentsOf(system);

            write(system, 100, 112);

            assertThat(residents.started).isEmpty();
        });
    }

    @Test
    void theEstimateFollowsTheGrowthOfAState() {
        simulate(simulation -> {
            for (int each = 0; each < 50; each++) {
                DocumentRef.of(simulation.system(), 0).ask(new Document.Count(100));
            }
            simulation.runUntilIdle();

            // A HashMap takes 40 bytes for an entry, and 32 to 40 more for its two numbers.
            assertThat(figure(simulation.system(), "casty.memory.used")).isBetween(5_000 * 55.0, 5_000 * 120.0);
        });
    }

    @Test
    void theEstimateTellsSmallMapsFromRecords() {
        simulate(simulation -> {
            TurnoverRef.of(simulation.system(), 0).ask(new Turnover.Fill(100, 8));
            simulation.runUntilIdle();

            // An entry takes 32 bytes, its key 48, and its value 16 to 24.
            assertThat(figure(simulation.system(), "casty.memory.used")).isBetween(800 * 100.0, 800 * 170.0);
        });
    }

    @Test
    void theEstimateIncludesInitialValuesThatAreNotStored() {
        simulate(simulation -> {
            MeterRef.of(simulation.system(), 0).ask(new Meter.Usage(0));

            assertThat(figure(simulation.system(), "casty.memory.used")).isGreaterThan(Meter.MINUTES * Long.BYTES);
        });
    }

    @Test
    void actorsThatGrowEvictOthersWithoutAnyActivation() {
        simulate(simulation -> {
            var residents = residentsOf(simulation.system());
            IntStream.range(0, 50).forEach(each -> read(simulation.system(), each));
            assertThat(residents.now).isEqualTo(50);

            DocumentRef.of(simulation.system(), 48).ask(new Document.Write(210_000));
            DocumentRef.of(simulation.system(), 49).ask(new Document.Write(210_000));
            simulation.runUntilIdle();

            assertThat(residents.started).hasSize(50);
            assertThat(residents.now).isLessThan(25);
        });
    }

    @Test
    void aBurstOfRequestsWaitsForRoom() {
        simulate(simulation -> {
            write(simulation.system(), 0, 200);
            simulation.advance(ofMinutes(11));
            var residents = residentsOf(simulation.system());

            var replies = readAtOnce(simulation.system(), 200, ofSeconds(5));

            assertThat(figure(simulation.system(), "casty.memory.waiting")).isGreaterThan(100);
            assertThat(replies.stream().map(simulation::await)).containsOnly(CHARACTERS);
            assertThat(residents.peak).isLessThanOrEqualTo(2 * FITTING);
        });
    }

    @Test
    void anAskDoesNotTimeOutWhileEvictionsAreStuck() {
        simulate(simulation -> {
            write(simulation.memoryBudget(1).system(), 0, 100);
            var _ = DocumentRef.of(simulation.system(), 100).askAsync(new Document.AwaitReview());
            simulation.advance(ofMillis(100));

            var replies = readAtOnce(simulation.system(), 100, ofMillis(50));

            assertThat(figure(simulation.system(), "casty.memory.waiting")).isGreaterThan(90);
            assertThat(replies.stream().map(simulation::await)).containsOnly(CHARACTERS);
        });
    }

    @Test
    void actorsThatWaitForEachOtherMakeProgressWithoutAnyRoom() {
        simulate(simulation -> {
            var system = simulation.memoryBudget(1).system();
            write(system, 0, 3);
            DocumentRef.of(system, 1).ask(new Document.ReadAtStart(2));
            simulation.runUntilIdle();
            var start = simulation.now();

            assertThat(DocumentRef.of(system, 0).ask(new Document.ReadOther(1))).isEqualTo(CHARACTERS);
            assertThat(simulation.now().minus(start)).isLessThan(ofMillis(50));
        });
    }

    @Test
    void aSenderLeavesOnceItsDeliveryIsConfirmed() {
        simulate(simulation -> {
            var system = simulation.memoryBudget(1).system();
            var residents = residentsOf(system);
            write(system, 0, 1);

            DocumentRef.of(system, 0).ask(new Document.Copy(1));
            simulation.advance(ofSeconds(2));

            assertThat(residents.now).isZero();
            assertThat(read(system, 1)).isEqualTo(CHARACTERS);
        });
    }

    @Test
    void aSenderKeepsNoChannelsToStrangersButCountsWhatItRemembersOfThem() {
        simulate(simulation -> {
            var system = simulation.memoryBudget(100 * BUDGET).system();
            for (int each = 1; each <= 200; each++) {
                DocumentRef.of(system, 0).ask(new Document.Copy(each));
                // This change carries the closing of an earlier channel.
                DocumentRef.of(system, Math.max(1, each - 3)).ask(new Document.Count(1));
            }
            double beforeSweep = figure(system, "casty.memory.used");

            simulation.advance(ofSeconds(30));

            assertThat(beforeSweep - figure(system, "casty.memory.used")).isBetween(200 * 100.0, 200 * 400.0);
        });
    }

    @Test
    void anActorThatIsLargerThanTheBudgetIsNotLoadedForEachMessage() {
        simulate(simulation -> {
            var system = simulation.memoryBudget(2 * BUDGET).system();
            var residents = residentsOf(system);
            DocumentRef.of(system, 0).ask(new Document.Write(2 * BUDGET));

            for (int each = 1; each <= 40; each++) {
                simulation.advance(ofSeconds(1));
                read(system, 0);
                write(system, each, each + 1);
            }

            assertThat(residents.started).hasSize(41);
        });
    }

    /** The snapshot is encoded in the background, and is still unfinished when the actor is evicted. */
    @Test
    void anEvictedActorIsNotReactivatedByItsOwnWrites() {
        for (int seed = 0; seed < 5; seed++) {
            Simulation.run(seed, new MemoryJournal(), simulation -> {
                var system = simulation.memoryBudget(1).system();
                var residents = residentsOf(system);

                for (int round = 1; round <= 5; round++) {
                    DocumentRef.of(system, 0).send(new Document.Count(round * 4_000));
                    simulation.runUntilIdle();
                }

                assertThat(residents.started).hasSize(5);
            });
        }
    }

    @Test
    void healthNamesTheClassesThatFillTheBudgetUntilTheyCanLeave() {
        simulate(simulation -> {
            var system = simulation.system();
            for (int each = 0; each < 40; each++) {
                DocumentRef.of(system, each).ask(new Document.Lock(ofMinutes(1)));
                write(system, each, each + 1);
            }
            simulation.runUntilIdle();

            assertThat(system.health().ready()).isTrue();
            assertThat(system.health().reasons())
                    .singleElement()
                    .satisfies(each -> assertThat(each.text())
                            .containsPattern("can't be passivated fill the memory budget.*: \\d+ of Document"));

            simulation.advance(ofMinutes(2));

            assertThat(system.health().reasons()).isEmpty();
            assertThat(figure(system, "casty.memory.used")).isLessThanOrEqualTo(BUDGET);
        });
    }

    @Test
    void anActorWithoutDurableStateIsNeverEvicted() {
        simulate(simulation -> {
            var system = simulation.memoryBudget(1).system();
            SessionRef.of(system, 0).ask(new Session.Visit());
            CollectorRef.of(system, 0).ask(new Collector.Add("first"));

            write(system, 0, 5);
            simulation.advance(ofMinutes(5));

            assertThat(SessionRef.of(system, 0).ask(new Session.Visit())).isEqualTo(2);
            assertThat(CollectorRef.of(system, 0).ask(new Collector.Add("second")))
                    .isEqualTo(2);
        });
    }

    @Test
    void healthNamesAClassThatIsNotDurableAndFillsTheBudget() {
        simulate(simulation -> {
            var system = simulation.memoryBudget(BUDGET / 10).system();

            IntStream.range(0, 100).forEach(each -> SessionRef.of(system, each).ask(new Session.Visit()));
            simulation.runUntilIdle();

            assertThat(system.health().reasons())
                    .singleElement()
                    .satisfies(each -> assertThat(each.text())
                            .containsPattern("can't be passivated fill the memory budget.*: \\d+ of Session"));

            simulation.advance(ofMinutes(11));

            assertThat(system.health().reasons()).isEmpty();
            assertThat(figure(system, "casty.memory.used")).isZero();
        });
    }

    @Test
    void keyedActorsWithoutAnyStateAreEvicted() {
        var service = new Service();
        service.isDown = false;
        Consumer<ActorSystem> test = system -> {
            var residents = residentsOf(system);

            for (int each = 0; each < 200; each++) {
                MailerRef.of(system, each % 100).ask(new Mailer.Bill());
            }

            assertThat(residents.peak).isLessThan(40);
        };

        simulate(simulation -> test.accept(simulation
                .provide(Service.class, service)
                .memoryBudget(BUDGET / 20)
                .system()));
        ClusterSimulation.runWithSharedJournal(1, 1, cluster -> {
            cluster.provide(0, Service.class, service).memoryBudget(BUDGET / 20);
            test.accept(cluster.node(0));
        });
        assertThat(service.served).hasSize(400);
    }

    @Test
    void aScanDoesNotEvictActorsWithAStopHookOrALongIdleTime() {
        Consumer<ActorSystem> test = system -> {
            BasketRef.of(system, 0).ask(new Basket.Hold(2));
            CatalogRef.of(system, 0).ask(new Catalog.Visit());

            write(system, 0, 100);

            assertThat(BasketRef.of(system, 0).ask(new Basket.Hold(0))).isEqualTo(2);
            assertThat(CatalogRef.of(system, 0).ask(new Catalog.Visit())).isEqualTo(2);
            assertThat(system.health().reasons()).isEmpty();
        };

        simulate(simulation -> test.accept(simulation.system()));
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
            cluster.memoryBudget(BUDGET / 4);
            test.accept(cluster.node(0));
        });
    }

    @Test
    void actorsWithAStopHookOrALongIdleTimeAreEvictedAsALastResortWithAWarning() {
        simulate(simulation -> {
            int fitting = 50;
            var system = simulation.memoryBudget(fitting * 1_900).system();
            var residents = residentsOf(system);

            for (int each = 0; each < 4 * fitting; each++) {
                BasketRef.of(system, each).ask(new Basket.Hold(1));
                CatalogRef.of(system, each).ask(new Catalog.Visit());
            }

            assertThat(residents.peak).isBetween(fitting * 3 / 2, fitting * 2);
            assertThat(system.health().reasons())
                    .singleElement()
                    .satisfies(each -> assertThat(each.text()).contains("as a last resort: Basket, Catalog"));

            simulation.advance(ofMinutes(61));

            assertThat(system.health().reasons()).isEmpty();
        });
    }

    @Test
    void theBuildersTakeAPositiveBudget() {
        try (var system = ActorSystem.builder()
                .journal(new MemoryJournal())
                .memoryBudget(BUDGET)
                .build()) {
            assertThat(figure(system, "casty.memory.budget")).isEqualTo(BUDGET);
        }
        assertThat(ClusterConfig.lan().memoryBudget(BUDGET).build().memoryBudget())
                .hasValue(BUDGET);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ActorSystem.builder().memoryBudget(0))
                .withMessage("memoryBudget must be positive, but was 0");
    }

    @Test
    void anActorWhoseCallbackOwesAReplyStaysUntilItHasReplied() {
        simulate(simulation -> {
            var system = simulation.system();
            var residents = residentsOf(system);
            var document = DocumentRef.of(system, 1_000);
            var timedOut = document.once("a").askAsync(new Document.Sign(), Duration.ofSeconds(1));
            simulation.advance(Duration.ofSeconds(20));
            write(system, 0, 3 * FITTING);
            Document.APPROVAL.complete(true);

            assertThat(timedOut).isCompletedExceptionally();
            assertThat(document.once("a").ask(new Document.Sign())).isTrue();
            assertThat(residents.started).containsOnlyOnce(document.path());
        });
    }

    @Test
    void aCallbackCanStillReplyAfterAScanIfItsReplyToIsStoredToo() {
        simulate(simulation -> {
            var system = simulation.system();
            var document = DocumentRef.of(system, 1_000);
            var timedOut = document.once("a").askAsync(new Document.Countersign(), Duration.ofSeconds(1));
            simulation.advance(Duration.ofSeconds(20));
            write(system, 0, 3 * FITTING);
            Document.SECOND_APPROVAL.complete(true);

            assertThat(timedOut).isCompletedExceptionally();
            assertThat(document.once("a").ask(new Document.Countersign())).isTrue();
        });
    }

    @Test
    void anActorWithADependencyOfItsOwnIsNotStateless() {
        var created = new AtomicInteger();
        Provider prototypes = requirement -> {
            created.incrementAndGet();
            var service = new Service();
            service.isDown = false;
            return service;
        };
        try (var system =
                ActorSystem.builder().provide(prototypes).memoryBudget(1).build()) {
            IntStream.range(0, 200)
                    .forEach(each -> MailerRef.of(system, each % 100).ask(new Mailer.Bill()));
        }

        assertThat(created).hasValue(100);
    }
}
