package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Slow;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.parts.Outbox;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.deliveries.Courier.Call;
import dev.casty.tests.deliveries.Courier.Counts;
import dev.casty.tests.deliveries.Courier.Ship;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a sender with many pending deliveries is throttled but never deadlocks, and that its delivery state stays
 * bounded.
 */
@Slow
class DeliveryBackpressureTest {
    /** The number of pending deliveries above which a sender is throttled. */
    private static final int LIMIT = 10_000;

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration NEVER = Duration.ofDays(365);

    private final Journal journal = new MemoryJournal();

    private static CourierRef courier(ActorSystem system, String name) {
        return system.actor(name, CourierRef.spec());
    }

    private static Counts counts(CourierRef courier) {
        return courier.ask(new Courier.Look());
    }

    /** Sends the order repeatedly, each time the previous one is acknowledged, and counts the accepted calls. */
    private static void keepCalling(CourierRef courier, Call order, AtomicInteger taken) {
        var _ = courier.askAsync(order, NEVER).thenRun(() -> {
            taken.addAndGet(order.count());
            keepCalling(courier, order, taken);
        });
    }

    @Test
    void aSenderIsThrottledToTheSpeedOfItsReceiver() {
        Simulation.run(1, journal, simulation -> {
            var phone = simulation.system().actor("phone", PhoneRef.spec(Duration.ofMillis(10)));
            var taken = new AtomicInteger();
            keepCalling(courier(simulation.system(), "ada"), new Call(phone, 100), taken);
            simulation.advance(Duration.ofSeconds(45));
            assertThat(taken).as("4,500 are answered").hasValueBetween(LIMIT + 4_400, LIMIT + 4_600);
        });
    }

    @Test
    void remindersAreThrottledLikeMessages() {
        Simulation.run(1, journal, simulation -> {
            var phone = simulation.system().actor("phone", PhoneRef.spec(Duration.ofMillis(100)));
            courier(simulation.system(), "ada").ask(new Courier.Repeat(new Call(phone, 1_000), SECOND));
            simulation.advance(MINUTE);
        });
        assertThat(deliveries("/ada").sequences())
                .singleElement()
                .satisfies(calls -> assertThat(calls.pending()).hasSizeBetween(LIMIT, LIMIT + 1_000));
    }

    @Test
    void anActorWhoseReceiverHangsProcessesItsMailboxOnceASecond() {
        Simulation.run(1, journal, simulation -> {
            var phone = simulation.system().actor("phone", PhoneRef.spec(NEVER));
            var taken = new AtomicInteger();
            keepCalling(courier(simulation.system(), "ada"), new Call(phone, 100), taken);
            simulation.advance(Duration.ofMillis(60_500));

            assertThat(taken).hasValue(LIMIT + 100 + 60 * 100);
        });
    }

    @Test
    void aThrottledSenderStillHandlesReplies() {
        Simulation.run(1, journal, simulation -> {
            var ada = courier(simulation.system(), "ada");
            ada.send(new Call(simulation.system().actor("phone", PhoneRef.spec(Duration.ofMillis(1))), LIMIT + 1));
            simulation.advance(MINUTE);
            assertThat(counts(ada).answers()).isEqualTo(LIMIT + 1);
        });
    }

    @Test
    void anActorCanExceedTheLimitWithDeliveriesToItself() {
        Simulation.run(1, journal, simulation -> {
            var ada = courier(simulation.system(), "ada");
            ada.send(new Ship(ada, LIMIT + 1, 0));
            simulation.advance(MINUTE);
            assertThat(counts(ada).parcels()).isEqualTo(LIMIT + 1);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void twoActorsThatThrottleEachOtherMakeProgress(int returns) {
        Simulation.run(1, journal, simulation -> {
            var ada = courier(simulation.system(), "ada");
            var bob = courier(simulation.system(), "bob");
            ada.send(new Ship(bob, 2 * LIMIT, returns));
            simulation.advance(MINUTE);
            assertThat(counts(ada).parcels()).isEqualTo(LIMIT * (returns + 1));
            assertThat(counts(bob).parcels()).isEqualTo(LIMIT * (returns + 1));
        });
    }

    @Test
    void twoClusteredActorsThatThrottleEachOtherMakeProgress() {
        ClusterSimulation.run(1, 2, cluster -> {
            var pinned = CourierRef.spec().scope(ClusterScope.cluster().onThisNode());
            var ada = cluster.node(0).actor("ada", pinned);
            var bob = cluster.node(1).actor("bob", pinned);
            ada.send(new Ship(bob, 2 * LIMIT, 1));
            cluster.advance(MINUTE);
            assertThat(counts(ada).parcels()).isEqualTo(2 * LIMIT);
        });
    }

    @Test
    void returningDeliveriesAreHandledBehindABacklogOfOrders() {
        Simulation.run(1, journal, simulation -> {
            var ada = courier(simulation.system(), "ada");
            var bob = courier(simulation.system(), "bob");
            for (int order = 0; order < 400; order++) {
                ada.send(new Ship(bob, 100, 1));
            }
            simulation.advance(MINUTE);
            assertThat(counts(ada).parcels()).isEqualTo(4 * LIMIT);
        });
    }

    @Test
    void aConstantlyBusySenderForgetsItsFormerReceivers() {
        Simulation.run(1, journal, simulation -> serveCustomers(simulation, courier(simulation.system(), "ada")));
        assertThat(deliveries("/ada").sequences()).hasSizeBetween(1, 25);
    }

    @Test
    void aHangingReceiverDoesNotKeepOtherChannelsOpen() {
        Simulation.run(1, journal, simulation -> {
            var ada = courier(simulation.system(), "ada");
            ada.ask(new Call(simulation.system().actor("phone", PhoneRef.spec(NEVER)), 1));
            serveCustomers(simulation, ada);
            simulation.advance(MINUTE);
        });
        assertThat(deliveries("/ada").sequences()).hasSize(1);
    }

    /** Delivers to a new customer every second. */
    private static void serveCustomers(Simulation simulation, CourierRef courier) {
        for (int customer = 0; customer < 100; customer++) {
            courier.ask(new Ship(courier(simulation.system(), "customer-" + customer), 1, 0));
            simulation.advance(SECOND);
        }
    }

    private Outbox deliveries(String path) {
        try (var open = journal.open()) {
            var state = new StoredState();
            open.read(path).entries().forEach(entry -> state.add(entry.payload()));
            return state.parts().decodeAll().outbox();
        }
    }
}
