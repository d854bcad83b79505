package dev.casty.tests.budget;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.Abort;
import dev.casty.telemetry.Figure;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Actors that wait for a retry stay within the memory budget. */
@Slow
class OutageTest {
    private static final int BUDGET = 50_000;

    /** The actors that have just been woken may exceed the budget. All of them together take ten times as much. */
    private static final int MAX_USED = 2 * BUDGET;

    private static final int COUNT = 50;
    private static final List<Integer> ALL = IntStream.range(0, COUNT).boxed().toList();

    private final Service service = new Service();

    private void simulate(Consumer<Simulation> test) {
        Simulation.run(
                1,
                new MemoryJournal(),
                simulation ->
                        test.accept(simulation.provide(Service.class, service).memoryBudget(BUDGET)));
    }

    private static double usedBytes(ActorSystem system) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals("casty.memory.used"))
                .mapToDouble(Figure::value)
                .sum();
    }

    private void assertSurvivesOutage(Simulation simulation) {
        simulation.advance(ofSeconds(90));

        assertThat(usedBytes(simulation.system())).isLessThan(MAX_USED);
        assertThat(simulation.system().inspector().stuckEffects())
                .hasSize(COUNT)
                .allMatch(each -> each.attempts() > 5);

        simulation.restart();
        simulation.advance(ofSeconds(30));
        assertThat(usedBytes(simulation.system())).isLessThan(MAX_USED);

        service.isDown = false;
        simulation.advance(ofSeconds(30));

        assertThat(service.served).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(simulation.system().health().reasons()).isEmpty();
    }

    @Test
    void sendersOfFailingDeliveriesAreEvictedBetweenAttempts() {
        simulate(simulation -> {
            ALL.forEach(each -> InvoiceRef.of(simulation.system(), each).ask(new Invoice.Issue()));

            assertSurvivesOutage(simulation);
        });
    }

    @Test
    void sagasWithAFailingStepAreEvictedBetweenAttempts() {
        simulate(simulation -> {
            ALL.forEach(each -> ChargeRef.of(simulation.system(), each).ask(new Charge.Begin()));

            assertSurvivesOutage(simulation);
        });
    }

    @Test
    void actorsWithAFailingReminderAreEvictedBetweenAttempts() {
        simulate(simulation -> {
            ALL.forEach(each -> InvoiceRef.of(simulation.system(), each).ask(new Invoice.Schedule()));

            assertSurvivesOutage(simulation);
        });
    }

    @Test
    void deletedSendersOfFailingDeliveriesAreEvictedBetweenAttempts() {
        simulate(simulation -> {
            ALL.forEach(each -> InvoiceRef.of(simulation.system(), each).ask(new Invoice.IssueAndDelete()));

            assertSurvivesOutage(simulation);
        });
    }

    @Test
    void theActivationsForRetriesDoNotPostponeADeadlineThatTheStartHookSets() {
        simulate(simulation -> {
            ReservationRef.of(simulation.memoryBudget(1).system(), 0).ask(new Reservation.Place());

            simulation.advance(Reservation.TIME.plusSeconds(1));

            assertThat(ReservationRef.of(simulation.system(), 0).ask(new Reservation.HasExpired()))
                    .isTrue();
        });
    }

    @Test
    void theActivationsForRetriesDoNotReplaceTheMessageOfAReminder() {
        simulate(simulation -> {
            var reservation = ReservationRef.of(simulation.memoryBudget(1).system(), 0);
            var _ = reservation.askAsync(new Reservation.Place());
            reservation.ask(new Reservation.Confirm());

            simulation.advance(Reservation.TIME.dividedBy(2).plusSeconds(1));
            service.isDown = false;
            simulation.advance(ofSeconds(28));

            assertThat(service.served).containsExactly(0, 0);
            assertThat(reservation.ask(new Reservation.HasExpired())).isFalse();
        });
    }

    @Test
    void anOperatorsRetriesOfAnEvictedSenderCountTowardItsLimit() {
        simulate(simulation -> {
            var operations = simulation.memoryBudget(1).system().inspector().operations();
            InvoiceRef.of(simulation.system(), 0).ask(new Invoice.Remind());

            for (int each = 0; each < Mailer.MAX_REMINDERS + 1; each++) {
                simulation.advance(ofSeconds(10));
                simulation.await(operations.repair(RepairAction.RETRY, EffectFilter.all()));
            }
            simulation.advance(ofSeconds(10));

            assertThat(service.attempted).hasSize(Mailer.MAX_REMINDERS);
        });
    }

    @Test
    void anErasureRemovesTheCauseThatAnEvictedActorStores() {
        simulate(simulation -> {
            var operations = simulation.memoryBudget(1).system().inspector().operations();
            var invoice = InvoiceRef.of(simulation.system(), 0);
            var byCause = EffectFilter.all().containing(service.problem);
            invoice.ask(new Invoice.Remind());
            simulation.advance(ofSeconds(10));
            assertThat(simulation.await(operations.effects(byCause, "", 1)).effects())
                    .hasSize(1);

            invoice.ask(new Invoice.Erase());
            simulation.advance(ofSeconds(10));

            assertThat(simulation.await(operations.effects(byCause, "", 1)).effects())
                    .isEmpty();
        });
    }

    @Test
    void anAbortedSagaDoesNotWaitForTheBackoffOfItsStep() {
        ClusterSimulation.runWithSharedJournal(1, 1, cluster -> {
            cluster.provide(0, Service.class, service).memoryBudget(BUDGET);
            ALL.forEach(each -> TripRef.of(cluster.node(0), each).ask(new Trip.Begin()));
            cluster.advance(ofSeconds(2));

            ALL.forEach(each -> TripRef.of(cluster.node(0), each).send(new Abort("canceled")));
            cluster.advance(ofSeconds(15));

            assertThat(service.served).containsExactlyInAnyOrderElementsOf(ALL);
        });
    }

    @Test
    void aClusterWakesEvictedSendersForTheirRetries() {
        ClusterSimulation.runWithSharedJournal(1, 1, cluster -> {
            cluster.provide(0, Service.class, service).memoryBudget(BUDGET);
            ALL.forEach(each -> InvoiceRef.of(cluster.node(0), each).ask(new Invoice.Issue()));
            cluster.advance(ofSeconds(3));
            assertThat(usedBytes(cluster.node(0))).isLessThan(MAX_USED);

            service.isDown = false;
            cluster.advance(ofSeconds(20));

            assertThat(service.served).containsExactlyInAnyOrderElementsOf(ALL);
        });
    }

    @Test
    void anEvictedSenderKeepsItsBackoffAndItsAttemptCount() {
        simulate(simulation -> {
            InvoiceRef.of(simulation.memoryBudget(1).system(), 0).ask(new Invoice.Remind());

            simulation.advance(ofMinutes(3));
            assertThat(service.attempted).hasSize(2);

            simulation.advance(ofMinutes(20));
            assertThat(service.attempted).hasSize(Mailer.MAX_REMINDERS);
        });
    }

    @Test
    void theBackoffAndAttemptCountOfAnEvictedSenderOutlastARestart() {
        simulate(simulation -> {
            InvoiceRef.of(simulation.memoryBudget(1).system(), 0).ask(new Invoice.Remind());
            simulation.advance(ofSeconds(10));

            simulation.restart();
            InvoiceRef.of(simulation.system(), 0).ask(new Invoice.Read());
            simulation.advance(ofSeconds(10));
            assertThat(service.attempted).hasSize(1);

            simulation.advance(ofMinutes(20));
            assertThat(service.attempted).hasSize(Mailer.MAX_REMINDERS);
        });
    }

    @Test
    void aSenderThatIsEvictedAfterEveryAttemptReactivatesItsNamedReceiver() {
        simulate(simulation -> {
            var printer = simulation.memoryBudget(1).actor("printer", PrinterRef.spec());
            InvoiceRef.of(simulation.system(), 0).ask(new Invoice.Print(printer));
            simulation.advance(ofSeconds(10));

            simulation.restart();
            service.isDown = false;
            simulation.advance(ofMinutes(2));

            assertThat(service.served).containsExactly(0);
            assertThat(simulation.system().inspector().stuckEffects()).isEmpty();
        });
    }

    @Test
    void aReminderThatWasReplacedOnAnotherNodeInheritsNoBackoffWhenItsActorReturns() {
        ClusterSimulation.runWithSharedJournal(1, 1, cluster -> {
            cluster.provide(0, Service.class, service).memoryBudget(BUDGET);
            var invoices = ALL.stream()
                    .map(each -> InvoiceRef.of(cluster.node(0), each))
                    .toList();
            invoices.forEach(each -> each.ask(new Invoice.ScheduleFee(ofSeconds(1))));
            cluster.advance(ofSeconds(3));

            cluster.provide(1, Service.class, service).join();
            cluster.advance(ofSeconds(10));
            service.isDown = false;
            invoices.forEach(each -> each.ask(new Invoice.ScheduleFee(ofSeconds(15))));
            cluster.leave(1);
            cluster.advance(ofSeconds(30));

            assertThat(service.served).containsExactlyInAnyOrderElementsOf(ALL);
        });
    }

    @Test
    void anOperatorCanListAndRetryTheDeliveryOfAnEvictedSender() {
        simulate(simulation -> {
            var operations = simulation.memoryBudget(1).system().inspector().operations();
            InvoiceRef.of(simulation.system(), 0).ask(new Invoice.Remind());
            simulation.advance(ofSeconds(10));

            assertThat(simulation
                            .await(operations.effects(EffectFilter.all(), "", 10))
                            .effects())
                    .singleElement()
                    .matches(each -> each.status() == EffectReport.Status.FAILING && each.attempts() == 1);

            service.isDown = false;
            simulation.await(operations.repair(RepairAction.RETRY, EffectFilter.all()));
            simulation.advance(ofSeconds(10));

            assertThat(service.served).containsExactly(0);
        });
    }

    /** The reports may take 1 MiB, and each has a cause of about 2 KB. */
    @Test
    void sendersThatAreNotReportedAsStuckForLackOfRoomStillKeepTheirBackoffAndAttemptCount() {
        simulate(simulation -> {
            int count = 450;
            service.problem = "x".repeat(2_000);
            IntStream.range(0, count)
                    .forEach(each -> InvoiceRef.of(simulation.system(), each).ask(new Invoice.Remind()));

            simulation.advance(ofSeconds(65));

            assertThat(simulation.system().inspector().stuckEffects()).hasSizeBetween(300, 400);
            IntStream.range(0, count)
                    .forEach(each -> InvoiceRef.of(simulation.system(), each).ask(new Invoice.Read()));
            simulation.advance(ofSeconds(1));
            assertThat(service.attempted).hasSize(count);
            var operations = simulation.system().inspector().operations();
            assertThat(simulation
                            .await(operations.effects(EffectFilter.all().containing("xxx"), "", 500))
                            .effects())
                    .hasSize(count);

            simulation.advance(ofMinutes(20));
            assertThat(service.attempted).hasSize(count * Mailer.MAX_REMINDERS);
        });
    }
}
