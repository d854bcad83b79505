package casty.samples.billing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.query.Listed;
import dev.casty.saga.Cancel;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.stream.Logged;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs billing cycles in virtual time. */
class BillingTest {
    private final Map<String, Integer> charges = new HashMap<>();

    private final PaymentProvider provider = new PaymentProvider() {
        @Override
        public boolean charge(String idempotencyKey, String customer, int cents) {
            if (customer.startsWith("x")) {
                return false;
            }
            charges.put(idempotencyKey, cents);
            return true;
        }

        @Override
        public void refund(String idempotencyKey) {
            charges.remove(idempotencyKey);
        }
    };

    @Test
    void aDeclinedDunningCanBeCanceled() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(PaymentProvider.class, provider);
            var dunning = DunningRef.of(sim.system(), "xavier", 1);
            dunning.ask(new Dunning.Collect(900));
            sim.advance(Duration.ofDays(4));

            dunning.ask(new Cancel("waived"));
            sim.advance(Duration.ofMinutes(1));

            assertThat(dunning.ask(new GetStatus()).phase()).isEqualTo(SagaStatus.Phase.UNDONE);
        });
    }

    @Test
    void aTransferDuringTheGracePeriodPreventsTheSecondCharge() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(PaymentProvider.class, provider);
            var dunning = DunningRef.of(sim.system(), "xavier", 1);
            dunning.ask(new Dunning.Collect(900));
            sim.advance(Duration.ofDays(1));

            dunning.ask(new Dunning.TransferReceived());
            sim.advance(Duration.ofHours(49));

            assertThat(dunning.ask(new GetStatus()).completed()).containsExactly("charge", "gracePeriod", "settle");
        });
    }

    @Test
    @Slow
    void aYearOfRenewalsOnThreeNodes() {
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
            IntStream.range(0, 3).forEach(node -> cluster.provide(node, PaymentProvider.class, provider));
            var system = cluster.node(0);
            List.of("ada", "bob", "xavier", "xenia")
                    .forEach(each -> SubscriptionRef.of(system, each)
                            .ask(new Subscription.Subscribe(each + "@example.org", 900)));
            cluster.advance(Duration.ofDays(10));
            assertThat(SubscriptionRef.view(system)
                            .dueSinceBefore(system.clock().instant())
                            .stream()
                            .map(Listed::key))
                    .containsExactlyInAnyOrder("xavier", "xenia");

            DunningRef.of(system, "xenia", 1).ask(new Dunning.TransferReceived());
            cluster.advance(Duration.ofDays(355));

            assertThat(charges).hasSize(2 * 13);
            assertThat(SubscriptionRef.of(system, "xavier").history().stream().map(Logged::event))
                    .containsExactly(
                            new Subscription.Invoiced(1, 900, "xavier@example.org"), new Subscription.Suspended());
            assertThat(SubscriptionRef.of(system, "xenia").history().stream()).hasSize(3);
        });
    }

    // region crash
    @Test
    void anInvoiceIsChargedOnceWhereverTheProcessCrashes() {
        Simulation.crashAtEveryCommit(
                sim -> {
                    charges.clear();
                    sim.provide(PaymentProvider.class, provider);
                    SubscriptionRef.of(sim.system(), "ada").ask(new Subscription.Subscribe("ada@example.org", 900));
                },
                Duration.ofMinutes(2),
                sim -> {
                    assertThat(charges).hasSize(1);
                    assertThat(SubscriptionRef.view(sim.system())
                                    .page(1)
                                    .items()
                                    .getFirst()
                                    .row()
                                    .owed())
                            .isZero();
                });
    }
    // endregion crash
}
