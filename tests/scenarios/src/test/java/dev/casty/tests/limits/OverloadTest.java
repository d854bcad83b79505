package dev.casty.tests.limits;

import static dev.casty.tests.limits.Meters.figure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.LimitOverride;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.Abort;
import dev.casty.saga.GetStatus;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More work arrives than a limit permits. */
@Slow
class OverloadTest {
    /** Twenty senders of this size fill a node's queue. */
    private static final int LARGE = 78_000;

    private static final int INVOICES = 120;
    private static final List<Integer> ALL =
            IntStream.range(0, INVOICES).boxed().toList();
    private static final int NODES = 3;

    private final Invoice.Bank bank = new Invoice.Bank();

    private void withBacklog(Consumer<Simulation> test) {
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(Invoice.Bank.class, bank);
            for (int each : ALL) {
                InvoiceRef.of(sim.system(), each).ask(new Invoice.Issue(LARGE));
                sim.advance(Duration.ofMillis(1));
            }
            sim.advance(Duration.ofMillis(500));
            test.accept(sim);
        });
    }

    private static double inMemory(ActorSystem system) {
        return figure(system, "casty.deliveries");
    }

    @Test
    void aBacklogWaitsInStorageAndReturnsInOrderAsFastAsTheLimitAllows() {
        withBacklog(sim -> {
            assertThat(figure(sim.system(), "casty.actors")).isLessThan(25);
            for (int second = 0; second < 125; second++) {
                assertThat(inMemory(sim.system())).isLessThanOrEqualTo(41);
                assertThat(figure(sim.system(), "casty.limit.waiting"))
                        .isBetween(INVOICES - bank.charged.size() - 3.0, INVOICES - (double) bank.charged.size());
                InvoiceRef.of(sim.system(), 60).ask(new GetStatus()); // must not cost the saga its place
                sim.advance(Duration.ofSeconds(1));
            }

            assertThat(bank.charged)
                    .containsExactlyInAnyOrderElementsOf(ALL)
                    .allMatch(each -> Math.abs(bank.charged.indexOf(each) - each) <= 10);
            assertThat(sim.system().health().reasons()).isEmpty();
        });
    }

    @Test
    void aBacklogThatIsDueAfterACrashIsParkedAgain() {
        withBacklog(sim -> {
            sim.setClock(Duration.ofHours(1));
            sim.crash();
            sim.advance(Duration.ofSeconds(5));
            assertThat(inMemory(sim.system())).isBetween(1.0, 41.0);
            assertThat(figure(sim.system(), "casty.limit.waiting")).isGreaterThan(100);

            sim.advance(Duration.ofSeconds(130));
            assertThat(bank.charged).containsExactlyInAnyOrderElementsOf(ALL);
        });
    }

    @Test
    void aParkedSenderStaysPassivatedIfItsLastWriteOutlastsItsIdleTime() {
        withBacklog(sim -> {
            sim.slowDisk(Duration.ofMillis(300), Duration.ofMillis(300));
            InvoiceRef.of(sim.system(), INVOICES).ask(new Invoice.Issue(0));
            sim.advance(Duration.ofSeconds(8));

            assertThat(bank.activated).containsOnlyOnce(INVOICES);
        });
    }

    @Test
    void aBacklogThatWasParkedDuringAStallDrainsAtTheNormalRateAfterward() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var server = new MailServer();
            sim.provide(MailServer.class, server)
                    .limit(LimitOverride.of("mail").concurrent(8).starts(100_000));
            for (int each = 0; each < 1_200; each++) {
                SubscriberRef.of(sim.system(), each).ask(new Subscriber.Notify());
                sim.advance(Duration.ofMillis(each == 100 ? 5_000 : 0));
            }
            assertThat(server.sent).isEmpty();

            for (int round = 0; round < 230; round++) { // 80 a second, with 8 s to spare
                server.finishAll();
                sim.advance(Duration.ofMillis(100));
            }
            assertThat(server.sent.size()).isEqualTo(1_200);
        });
    }

    @Test
    void aRaisedLimitDrainsTheBacklogBeforeItsTurnAndAnUnknownBacklogIsNotZero() {
        withBacklog(sim -> {
            sim.limit(LimitOverride.of("bank").starts(1_000));
            sim.restart();
            sim.advance(Duration.ofSeconds(11));
            assertThat(bank.charged).hasSizeLessThan(INVOICES);
            assertThat(figure(sim.system(), "casty.limit.waiting")).isNotEqualTo(0);

            sim.advance(Duration.ofSeconds(9));
            assertThat(bank.charged).containsExactlyInAnyOrderElementsOf(ALL);
        });
    }

    @Test
    void anAbortedStepLeavesTheQueueOrTheBacklogAtOnce() {
        withBacklog(sim -> {
            InvoiceRef.of(sim.system(), 10).ask(new Abort("queued"));
            InvoiceRef.of(sim.system(), 100).ask(new Abort("parked"));
            sim.advance(Duration.ofMillis(100));

            assertThat(bank.released).containsExactlyInAnyOrder(10, 100);
            assertThat(figure(sim.system(), "casty.limit.waiting")).isEqualTo(INVOICES - 2 - bank.charged.size());
        });
    }

    @Test
    void anUndoDoesNotWaitForTheBackoffOfItsStep() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(Invoice.Bank.class, bank);
            bank.isDown = true;
            InvoiceRef.of(sim.system(), 1).ask(new Invoice.Issue(0));
            sim.advance(Duration.ofMinutes(2));
            InvoiceRef.of(sim.system(), 1).ask(new Abort("too slow"));
            sim.advance(Duration.ofMillis(100));

            assertThat(bank.released).containsExactly(1);
            assertThat(sim.system().health().reasons()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, LARGE})
    void stepsThatTimeOutUseNoPermits(int bytes) {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var lookups = new AtomicInteger();
            sim.provide(AtomicInteger.class, lookups);
            for (int each = 0; each < 4 * 50; each++) {
                lookups.set(each == 4 * 30 ? 0 : lookups.get());
                QuoteRef.of(sim.system(), each).ask(new Quote.Request(bytes));
                sim.advance(Duration.ofMillis(250));
            }

            assertThat(lookups.get()).as("of 40 permits").isGreaterThanOrEqualTo(36);
        });
    }

    @Test
    void callsGetPermitsOnlyWhileTheirRepliesCanArriveInTime() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var server = new MailServer();
            sim.provide(MailServer.class, server)
                    .limit(LimitOverride.of("mail").starts(2).per(Duration.ofSeconds(1)));
            var running = new ArrayDeque<List<CompletableFuture<Void>>>(List.of(List.of(), List.of()));
            for (int each = 0; each < 200; each++) {
                SubscriberRef.of(sim.system(), each).ask(new Subscriber.NotifyWithin(Duration.ofSeconds(5)));
                sim.advance(Duration.ofMillis(250));
                running.add(List.copyOf(server.running)); // each attempt takes 500 to 750 ms
                server.running.clear();
                running.remove().forEach(attempt -> attempt.complete(null));
            }

            long done = IntStream.range(0, 200)
                    .filter(each -> resultsOf(sim.system(), each).equals(List.of("Done")))
                    .count();
            assertThat(done).as("of 100 permits").isGreaterThanOrEqualTo(90);
        });
    }

    private static List<String> resultsOf(ActorSystem system, int subscriber) {
        return SubscriberRef.of(system, subscriber).ask(new Subscriber.GetResults());
    }

    @Test
    void aParkedCallEndsAtItsDeadlineWithoutAPermit() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var server = new MailServer();
            sim.provide(MailServer.class, server);
            for (int each = 0; each < 60; each++) {
                SubscriberRef.of(sim.system(), each).ask(new Subscriber.Grow(LARGE));
                SubscriberRef.of(sim.system(), each).ask(new Subscriber.NotifyWithin(Duration.ofSeconds(8)));
            }
            sim.advance(Duration.ofSeconds(1));
            assertThat(inMemory(sim.system())).isLessThan(30);

            sim.advance(Duration.ofMillis(7_500));
            assertThat(figure(sim.system(), "casty.limit.waiting")).isZero();
            assertThat(resultsOf(sim.system(), 59)).containsExactly("Unknown");
            assertThat(server.starts).hasSize(4);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sendersOnOtherNodesAreParkedAndSurviveAFailover(boolean isShared) {
        Consumer<ClusterSimulation> test = sim -> {
            var server = new MailServer();
            IntStream.range(0, NODES).forEach(node -> sim.provide(node, MailServer.class, server));
            for (int each = 0; each < 90; each++) {
                var subscriber = SubscriberRef.of(sim.node(0), each);
                subscriber.ask(new Subscriber.Grow(2 * LARGE));
                if (each % 2 == 0) {
                    subscriber.ask(new Subscriber.Notify());
                } else {
                    subscriber.ask(new Subscriber.NotifyWithin(Duration.ofHours(1)));
                }
            }
            sim.advance(Duration.ofSeconds(1));
            assertThat(IntStream.range(0, NODES)
                            .mapToDouble(node -> inMemory(sim.node(node)))
                            .sum())
                    .isLessThan(45);

            int failed = sim.chance().upTo(NODES - 1);
            sim.kill(failed);
            sim.advance(sim.chance().upTo(Duration.ofSeconds(20)));
            sim.restart(failed);
            sim.await(Duration.ofMinutes(4), () -> {
                server.finishAll();
                return server.sent.size() == 90;
            });

            assertThat(server.sent).hasSize(90);
            assertThat(server.mostStartsWithin(10_000)).isEqualTo(10);
        };
        Seeds.forEach(Depth.of(1, 2, 100), seed -> {
            if (isShared) {
                ClusterSimulation.runWithSharedJournal(seed, NODES, test);
            } else {
                ClusterSimulation.run(seed, NODES, test);
            }
        });
    }
}
