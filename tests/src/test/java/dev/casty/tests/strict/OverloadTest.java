package dev.casty.tests.strict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent.RequestShed;
import dev.casty.depth.CapturedLog;
import dev.casty.runtime.actor.send.ReceivingCell;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.spi.GeneratedRef;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.transaction.TransactionInDoubtException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each request keeps a {@link Stand} busy for 40 ms of simulated time, and has a timeout of one second. */
class OverloadTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration WORK = Duration.ofMillis(40);

    enum Kind {
        TRANSACTION,
        ONCE,
        ASK,
        BLOCKING_ASK;

        CompletableFuture<?> start(ActorSystem system, String id) {
            return switch (this) {
                case ONCE -> hot(system).once(id).askAsync(new Stand.Sell(), TIMEOUT);
                case ASK -> hot(system).askAsync(new Stand.Sell(), TIMEOUT);
                case TRANSACTION, BLOCKING_ASK -> Visitor.run(system, () -> run(system, id));
            };
        }

        void run(ActorSystem system, String id) {
            switch (this) {
                case TRANSACTION -> hold(system, id, WORK, "buyer of " + id, "hot");
                case ONCE -> hot(system).once(id).ask(new Stand.Sell(), TIMEOUT);
                case ASK, BLOCKING_ASK -> hot(system).ask(new Stand.Sell(), TIMEOUT);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void requestsKeepSucceedingAtTwiceTheCapacity(Kind kind) {
        aloneAndInCluster(on -> {
            var all = offer(on, 250, each -> kind.start(node(on, each), "id" + each));
            on.advance(TIMEOUT.multipliedBy(2));

            assertThat(all.subList(150, 250))
                    .filteredOn(OverloadTest::hasSucceeded)
                    .hasSizeGreaterThanOrEqualTo(35);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aBurstThatFitsIntoItsTimeoutCompletesEvenAfterAnOverload(Kind kind) {
        Deployment.alone(on -> {
            overload(on, kind, "early");
            on.advance(TIMEOUT.multipliedBy(3));

            var burst = IntStream.range(0, 22)
                    .mapToObj(each -> kind.start(on.system(), "id" + each))
                    .toList();
            on.advance(TIMEOUT);

            assertThat(burst).allMatch(OverloadTest::hasSucceeded);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"TRANSACTION", "ONCE"})
    void requestsWaitOutAStallDuringWhichOthersHaveTimedOut(Kind kind) {
        Deployment.alone(on -> {
            var system = on.system();
            var stand = hot(system);
            IntStream.range(0, 50).forEach(_ -> stand.send(new Stand.Sell()));

            var all = offer(
                    on,
                    100,
                    each -> kind == Kind.ONCE
                            ? stand.once("id" + each).askAsync(new Stand.Count(), TIMEOUT)
                            : Visitor.run(system, () -> hold(system, "id" + each, Duration.ofNanos(1), "hot")));
            on.advance(TIMEOUT);

            assertThat(all.subList(0, 45)).noneMatch(OverloadTest::hasSucceeded);
            assertThat(all.subList(62, 100)).allMatch(OverloadTest::hasSucceeded);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"TRANSACTION", "ONCE"})
    void aShedRequestLeavesItsIdUnused(Kind kind) {
        aloneAndInCluster(on -> {
            var all = overload(on, kind, "id");
            on.advance(TIMEOUT.multipliedBy(3));
            assertThat(all).anyMatch(OverloadTest::wasShed);

            IntStream.range(0, all.size())
                    .filter(each -> !hasSucceeded(all.get(each)))
                    .forEach(each -> kind.run(on.system(), "id" + each));

            assertThat(hot(on.system()).ask(new Stand.Count())).isEqualTo(kind == Kind.ONCE ? all.size() : 0);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"ASK", "ONCE"})
    void everyRequestThatIsNotHandledIsCountedAndPublished(Kind kind) {
        aloneAndInCluster(on -> {
            var events = shedEventsOf(on.nodes().get());
            var all = overload(on, kind, "id");
            on.advance(TIMEOUT.multipliedBy(3));

            int dropped = all.size() - hot(on.system()).ask(new Stand.Count());
            assertThat(dropped).isPositive().isEqualTo(shedCountOf(on.nodes().get()));
            assertThat(events)
                    .hasSize(dropped)
                    .containsOnly(new RequestShed(hot(on.system()).path(), new Stand.Sell()));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLogHasTheFirstShedRequestAndTheNumberOfTheOthers(boolean closesEarly) {
        try (var log = new CapturedLog()) {
            var shed = new AtomicInteger();
            Deployment.alone(on -> {
                overload(on, Kind.ASK, "id");
                on.advance(closesEarly ? TIMEOUT.multipliedBy(3) : Duration.ofMinutes(3));
                shed.set(shedCountOf(List.of(on.system())));
                assertThat(log.lines())
                        .filteredOn(line -> line.contains(" shed "))
                        .hasSize(closesEarly ? 1 : 2);
            });

            assertThat(log.lines())
                    .filteredOn(line -> line.contains(" shed "))
                    .satisfiesExactly(
                            first -> assertThat(first).startsWith("WARN").contains("Stand.Sell for /", "hot was shed"),
                            summary -> assertThat(summary)
                                    .startsWith("WARN")
                                    .contains(": " + (shed.get() - 1) + " more requests for " + Stand.class.getName()));
        }
    }

    @Test
    void aRepetitionGetsItsStoredReplyWhileNewRequestsAreShed() {
        aloneAndInCluster(on -> {
            Kind.ONCE.run(on.system(), "first");
            overload(on, Kind.ONCE, "early");
            var repetitions = new ArrayList<CompletableFuture<?>>();

            var others = offer(on, 30, each -> {
                repetitions.add(Kind.ONCE.start(node(on, each), "first"));
                return Kind.ONCE.start(node(on, each), "id" + each);
            });
            on.advance(TIMEOUT);

            assertThat(others).anyMatch(OverloadTest::wasShed);
            assertThat(repetitions).allMatch(each -> each.resultNow().equals(1));
        });
    }

    @Test
    void aTransactionInDoubtStaysSoIfItsRetryCannotStart() {
        ClusterSimulation.runWithSharedJournal(1, 3, sim -> {
            var on = Deployment.of(sim);
            var system = on.system();
            var stand = hot(system);
            Kind.ONCE.run(system, "creates the state");
            var doubtful = Visitor.run(
                    system,
                    () -> system.transaction(stand)
                            .once("doubtful")
                            .timeout(Duration.ofSeconds(20))
                            .run(tx -> {
                                stand.within(tx).ask(new Stand.Count());
                                sim.stopJournal(true);
                            }));
            on.advance(TIMEOUT);

            offer(
                    on,
                    20,
                    each -> Visitor.run(
                            system,
                            () -> system.transaction(stand)
                                    .once("id" + each)
                                    .timeout(Duration.ofMinutes(1))
                                    .run(tx -> {})));
            on.advance(Duration.ofSeconds(20));
            sim.stopJournal(false);
            on.advance(Duration.ofMinutes(1));

            assertThat(doubtful.exceptionNow())
                    .cause()
                    .isInstanceOf(TransactionInDoubtException.class)
                    .hasMessageContaining("could not start");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"TRANSACTION", "ONCE"})
    void sagasAndDeliveriesGetThroughAnOverloadAtTheirFirstAttempt(Kind kind) {
        aloneAndInCluster(on -> {
            var attempts = new AtomicInteger();
            var done = new AtomicInteger();
            var undone = new AtomicInteger();
            BiConsumer<ActorSystem, String> work = (system, id) -> {
                attempts.incrementAndGet();
                kind.run(system, id);
                done.incrementAndGet();
            };
            on.script().step = (ctx, id) -> work.accept(ctx.system(), id);
            on.script().undo = (ctx, id) -> undone.incrementAndGet();
            on.script().wage = ctx -> work.accept(ctx.system(), ctx.deliveryId().orElseThrow());
            overload(on, kind, "early");

            for (int round = 0; round < 5; round++) {
                var name = "round" + round;
                SaleRef.of(on.system(), name).send(new Sale.Buy());
                EmployerRef.of(on.system(), name).send(new Employer.Approve(Employer.Way.DELIVERY));
                offer(on, 20, each -> kind.start(node(on, each), name + each));
            }
            on.advance(TIMEOUT.multipliedBy(3));

            assertThat(List.of(attempts.get(), done.get(), undone.get())).containsExactly(10, 10, 0);
        });
    }

    @Test
    void lateCallsAreWithdrawnSoThatOthersSucceed() {
        aloneAndInCluster(on -> {
            var events = shedEventsOf(on.nodes().get());
            for (int each = 0; each < 400; each++) {
                PurchaseRef.of(node(on, each), each).send(new Purchase.Begin());
                on.advance(WORK.dividedBy(2));
            }
            on.advance(TIMEOUT.multipliedBy(10));

            var phases = IntStream.range(0, 400)
                    .mapToObj(each -> PurchaseRef.of(on.system(), each)
                            .ask(new GetStatus())
                            .phase())
                    .toList();
            assertThat(phases).containsOnly(Phase.COMPLETED, Phase.UNDONE);
            assertThat(Collections.frequency(phases, Phase.COMPLETED))
                    .isEqualTo(hot(on.system()).ask(new Stand.Count()));
            assertThat(Collections.frequency(phases.subList(300, 400), Phase.COMPLETED))
                    .isGreaterThanOrEqualTo(35);
            assertThat(events)
                    .isNotEmpty()
                    .hasSizeLessThanOrEqualTo(Collections.frequency(phases, Phase.UNDONE))
                    .hasSize(shedCountOf(on.nodes().get()));
        });
    }

    @Test
    void aFloodOfActivationsKeepsBeingAnswered() {
        ClusterSimulation.runWithSharedJournal(1, 1, sim -> {
            sim.advance(Duration.ofSeconds(10));
            sim.slowJournal(Duration.ofMillis(5));
            var all = new ArrayList<CompletableFuture<?>>();

            for (int each = 0; each < 2_500; each++) {
                all.add(StandRef.of(sim.node(0), "stand" + each).askAsync(new Stand.Count(), TIMEOUT));
                sim.advance(Duration.ofMillis(2));
            }
            sim.advance(TIMEOUT);

            assertThat(all.subList(1_500, 2_500))
                    .filteredOn(OverloadTest::hasSucceeded)
                    .hasSizeGreaterThanOrEqualTo(100);
            assertThat(all)
                    .filteredOn(OverloadTest::wasShed)
                    .isNotEmpty()
                    .hasSizeLessThanOrEqualTo(shedCountOf(List.of(sim.node(0))));
        });
    }

    @Test
    void aHotActorDoesNotGetTheBurstOfAnotherShed() {
        Deployment.alone(on -> {
            overload(on, Kind.ONCE, "early");

            var burst = IntStream.range(0, 20)
                    .mapToObj(each ->
                            StandRef.of(on.system(), "calm").once("id" + each).askAsync(new Stand.Sell(), TIMEOUT))
                    .toList();
            overload(on, Kind.ONCE, "late");

            assertThat(burst).allMatch(OverloadTest::hasSucceeded);
        });
    }

    @Test
    void anOrderedSourceGetsNoGaps() {
        Deployment.alone(on -> {
            overload(on, Kind.ONCE, "early");

            var source = Visitor.run(
                    on.system(),
                    () -> IntStream.range(0, 5)
                            .forEach(each ->
                                    hot(on.system()).once("source", each).ask(new Stand.Sell(), TIMEOUT)));
            overload(on, Kind.ONCE, "late");
            on.advance(TIMEOUT);

            assertThat(source).isCompleted();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"TRANSACTION", "ONCE"})
    void aHotActorGetsHalfOfTheMemoryForWaitingRequestsAndTheExcessFailsAtOnce(Kind kind) {
        Deployment.alone(on -> {
            var system = on.system();
            leaveRoomFor(system, kind == Kind.ONCE ? 40 << 10 : 80 << 10);
            var events = shedEventsOf(List.of(system));
            for (var round : List.of("first", "second")) {
                var all = IntStream.range(0, 8)
                        .mapToObj(each -> kind.start(system, round + each))
                        .toList();
                on.advance(WORK.dividedBy(2));

                assertThat(all)
                        .filteredOn(CompletableFuture::isCompletedExceptionally)
                        .hasSize(3);
                assertThat(StandRef.of(system, "other").once(round).ask(new Stand.Count()))
                        .isZero();
                on.advance(TIMEOUT);
                assertThat(all).filteredOn(OverloadTest::hasSucceeded).hasSize(5);
            }
            assertThat(events).extracting(RequestShed::path).hasSize(6).hasSize(shedCountOf(List.of(system)));
        });
    }

    @Test
    void slowTransactionsOnDifferentActorsDoNotWaitForEachOther() {
        Deployment.alone(on -> {
            var all = IntStream.range(0, 150)
                    .mapToObj(each -> Visitor.run(
                            on.system(), () -> hold(on.system(), "id", Duration.ofMillis(800), "stand" + each)))
                    .toList();
            on.advance(TIMEOUT);

            assertThat(all).allMatch(OverloadTest::hasSucceeded);
        });
    }

    @Test
    void aTransactionOverTwoBusyActorsGetsItsTurn() {
        Deployment.alone(on -> {
            var system = on.system();
            var callers = IntStream.range(0, 12)
                    .mapToObj(caller -> Visitor.run(
                            system,
                            () -> IntStream.range(0, 8)
                                    .forEach(each -> hold(system, caller + "-" + each, WORK, "stand" + caller % 2))))
                    .toList();
            on.advance(WORK);

            hold(system, "both", WORK, "stand0", "stand1");

            on.advance(TIMEOUT.multipliedBy(3));
            assertThat(callers).allMatch(OverloadTest::hasSucceeded);
        });
    }

    private static void aloneAndInCluster(Consumer<Deployment> test) {
        Deployment.alone(test);
        ClusterSimulation.runWithSharedJournal(1, 3, sim -> test.accept(Deployment.of(sim)));
    }

    private static List<CompletableFuture<?>> overload(Deployment on, Kind kind, String prefix) {
        return offer(on, 150, each -> kind.start(node(on, each), prefix + each));
    }

    /** Makes 50 requests a second. */
    private static List<CompletableFuture<?>> offer(
            Deployment on, int count, IntFunction<CompletableFuture<?>> request) {
        var all = new ArrayList<CompletableFuture<?>>();
        for (int each = 0; each < count; each++) {
            all.add(request.apply(each));
            on.advance(WORK.dividedBy(2));
        }
        return all;
    }

    /** Runs a transaction. Its block takes the time, because a participant must not block on an ask. */
    private static void hold(ActorSystem system, String id, Duration time, String... names) {
        var stands = Stream.of(names).map(each -> StandRef.of(system, each)).toList();
        system.transaction(stands).once(id).timeout(TIMEOUT).run(tx -> {
            stands.forEach(each -> each.within(tx).ask(new Stand.Count()));
            Visitor.pause(system, time);
        });
    }

    private static StandRef hot(ActorSystem system) {
        return StandRef.of(system, "hot");
    }

    private static ActorSystem node(Deployment on, int number) {
        var nodes = on.nodes().get();
        return nodes.get(number % nodes.size());
    }

    private static boolean hasSucceeded(Future<?> request) {
        return request.state() == Future.State.SUCCESS;
    }

    private static boolean wasShed(Future<?> request) {
        return request.state() == Future.State.FAILED
                && String.valueOf(request.exceptionNow()).contains("is overloaded");
    }

    private static List<RequestShed> shedEventsOf(List<? extends ActorSystem> nodes) {
        var events = new ArrayList<RequestShed>();
        nodes.forEach(node -> node.events().subscribe(RequestShed.class, events::add));
        return events;
    }

    private static int shedCountOf(List<? extends ActorSystem> nodes) {
        return nodes.stream()
                .flatMap(node -> node.figures().stream())
                .filter(each -> each.measure().name().equals("casty.shed.requests"))
                .mapToInt(each -> (int) each.value())
                .sum();
    }

    private static void leaveRoomFor(ActorSystem system, int bytes) {
        var cell =
                (ReceivingCell) GeneratedRef.of(system.actor(VisitorRef.spec())).target();
        for (long left = Runtime.getRuntime().maxMemory() / 4 - bytes; left > 0; left -= Integer.MAX_VALUE) {
            cell.environment().pendingRequests().reserve(List.of(), (int) Math.min(left, Integer.MAX_VALUE));
        }
    }
}
