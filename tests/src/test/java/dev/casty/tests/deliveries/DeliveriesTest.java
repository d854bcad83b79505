package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.codec.Unpacker;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.testkit.Simulation;
import dev.casty.tests.deliveries.Buyer.Books;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.SplittableRandom;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that deliveries are as durable as the state of their sender. */
class DeliveriesTest {
    private static final int BUYERS = 3;
    private static final int ORDERS = 6;
    private static final Duration LONG = Duration.ofMinutes(10);

    private static BuyerRef buyer(ActorSystem system, int number) {
        return system.actor("buyer-" + number, BuyerRef.spec(system.actor("bank", BankRef.spec())));
    }

    private static void order(Simulation simulation) {
        var random = new SplittableRandom(simulation.seed());
        for (int order = 0; order < ORDERS; order++) {
            buyer(simulation.system(), random.nextInt(BUYERS)).send(new Buyer.Order(1 + random.nextInt(9)));
            simulation.advance(Duration.ofMillis(random.nextInt(4) * 5_000L));
        }
    }

    /** Advances the clock before asking, so that pending deliveries alone must reactivate their senders. */
    private static void checkBooks(Simulation simulation, String what) {
        simulation.advance(LONG);
        int sum = 0;
        for (int number = 0; number < BUYERS; number++) {
            var books = buyer(simulation.system(), number).ask(new Buyer.Look());
            assertThat(books.paid()).as("%s: %s", what, books).isEqualTo(books.ordered());
            assertThat(books.outOfOrder()).as("%s: %s", what, books).isZero();
            sum += books.ordered();
        }
        assertThat(simulation.system().actor("bank", BankRef.spec()).ask(new Bank.Look()))
                .as(what)
                .isEqualTo(sum);
    }

    /** Buyers and the bank deliver to each other, so both are receivers. The first run leaves a channel open. */
    @Test
    void receiversAreNotifiedWhenAChannelCloses() {
        var journal = new StoppingJournal();
        Simulation.run(1, journal, simulation -> {
            for (int buyer = 0; buyer < BUYERS; buyer++) {
                buyer(simulation.system(), buyer).ask(new Buyer.Order(1));
            }
            simulation.advance(Duration.ofSeconds(1));
        });
        Simulation.run(2, journal, simulation -> simulation.advance(LONG));

        try (var open = journal.open()) {
            assertThat(endsOfChannels(open.read("/bank"))).doesNotContain(0L);
            assertThat(endsOfChannels(open.read("/buyer-0"))).doesNotContain(0L);
            assertThat(open.due(Long.MAX_VALUE - 1, Long.MAX_VALUE - 1, BUYERS)
                            .join()
                            .keys())
                    .as("nobody is woken for it again")
                    .isEmpty();
        }
    }

    @Test
    void aChannelStaysOpenWhileItsSenderMayStillRedeliver() {
        var journal = new StoppingJournal();
        Simulation.run(1, journal, simulation -> {
            var bob = simulation.system().actor("bob", CourierRef.spec());
            simulation.system().actor("ada", CourierRef.spec()).ask(new Courier.Ship(bob, 1, 0));
            journal.hold("/ada");
            simulation.advance(Duration.ofMinutes(1));
            assertThat(endsOfChannels(journal.read("/bob"))).containsExactly(0L);
            journal.resume();
            simulation.advance(Duration.ofMinutes(1));
            assertThat(endsOfChannels(journal.read("/bob"))).isEmpty();
        });
    }

    @Test
    void closingAChannelIsRetriedIfTheReceiverCannotWriteIt() {
        var journal = new StoppingJournal();
        Simulation.run(1, journal, simulation -> {
            buyer(simulation.system(), 0).ask(new Buyer.Order(1));
            simulation.advance(Duration.ofSeconds(1));
            journal.refuseNext("/bank");
            simulation.advance(LONG);
        });
        try (var open = journal.open()) {
            assertThat(endsOfChannels(open.read("/bank"))).isEmpty();
        }
    }

    /** Returns the time at which each channel that a receiver remembers was closed, or 0 for an open channel. */
    private static Collection<Long> endsOfChannels(Stored stored) {
        var state = new StoredState();
        stored.entries().forEach(entry -> state.add(entry.payload()));
        var in = new Unpacker(Unpooled.wrappedBuffer(state.parts().serialize("@arrivals")));
        var ends = new HashMap<Long, Long>();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            in.unpackArrayHeader();
            long channel = in.unpackLong();
            boolean isRemoved = in.unpackLong() == 0;
            ends.put(channel, in.unpackLong());
            if (isRemoved) {
                ends.remove(channel);
            }
        }
        return ends.values();
    }

    @Test
    void aReplyThatArrivesDuringRecoveryIsHandledOnce() {
        var journal = new StoppingJournal();
        Simulation.run(1, journal, simulation -> {
            var ada = simulation.system().actor("ada", CourierRef.spec());
            var call = new Courier.Call(simulation.system().actor("phone", PhoneRef.spec(Duration.ofMillis(50))), 1);
            ada.ask(call);
            journal.fillUp("/ada");
            ada.send(call);
            simulation.advance(LONG);
            assertThat(ada.ask(new Courier.Look())).isEqualTo(new Courier.Counts(0, 1, 1));
        });
    }

    @Test
    void aSecondSimulationWithTheSameSeedCanStillDeliver() {
        var journal = new StoppingJournal();
        for (int life = 0; life < 3; life++) {
            Simulation.run(1, journal, DeliveriesTest::order);
        }
        Simulation.run(1, journal, simulation -> checkBooks(simulation, "the same seed again"));
    }

    @Test
    void deliveriesOfAFailedHandlerAreNeverSent() {
        Simulation.run(1, new StoppingJournal(), simulation -> {
            var buyer = buyer(simulation.system(), 0);
            buyer.ask(new Buyer.Order(5));
            assertThatThrownBy(() -> buyer.ask(new Buyer.OrderAndFail(7))).isInstanceOf(ActorFailedException.class);
            buyer.ask(new Buyer.Order(6));
            simulation.advance(LONG);
            assertThat(buyer.ask(new Buyer.Look())).isEqualTo(new Books(11, 11, 2, 0));
        });
    }

    @Test
    void aFailedDeliveryIsRetriedBeforeLaterOnes() {
        Bank.failures = 2;
        Simulation.run(1, new StoppingJournal(), simulation -> {
            var buyer = buyer(simulation.system(), 0);
            buyer.send(new Buyer.Order(Bank.UNLUCKY));
            buyer.send(new Buyer.Order(1));
            simulation.advance(LONG);
            assertThat(buyer.ask(new Buyer.Look())).isEqualTo(new Books(14, 14, 2, 0));
        });
    }

    @Test
    void aDeliveryThatIsUncommittedDuringARetryIsSentAfterwards() {
        Bank.failures = 1;
        var journal = new StoppingJournal();
        Simulation.run(1, journal, simulation -> {
            var buyer = buyer(simulation.system(), 0);
            buyer.ask(new Buyer.Look());
            journal.hold("/buyer-0");
            buyer.send(new Buyer.Order(Bank.UNLUCKY));
            buyer.send(new Buyer.Order(1));
            simulation.advance(Duration.ofSeconds(1));
            journal.write();
            simulation.advance(Duration.ofSeconds(1));
            journal.resume();
            simulation.advance(LONG);
            assertThat(buyer.ask(new Buyer.Look())).isEqualTo(new Books(14, 14, 2, 0));
        });
    }

    @Test
    void aPoisonMessageIsDeadLetteredAndLaterDeliveriesContinue() {
        Bank.failures = Integer.MAX_VALUE;
        Simulation.run(1, new StoppingJournal(), simulation -> {
            var dead = new ArrayList<Object>();
            simulation.system().events().subscribe(SystemEvent.DeadLetter.class, each -> dead.add(each.message()));
            var buyer = buyer(simulation.system(), 0);
            buyer.send(new Buyer.Order(Bank.UNLUCKY));
            buyer.send(new Buyer.Order(1));
            simulation.advance(LONG);
            assertThat(buyer.ask(new Buyer.Look()).paid()).isEqualTo(1);
            assertThat(dead).containsExactly(new Bank.Charge(1, Bank.UNLUCKY, buyer));
        });
        Bank.failures = 0;
    }

    @Test
    void aDeliveryRequiresADurableSender() {
        Simulation.run(1, new StoppingJournal(), simulation -> {
            var bank = simulation.system().actor("bank", BankRef.spec());
            var buyer = simulation.system().actor("buyer", BuyerRef.spec(bank).durable(false));
            assertThatThrownBy(() -> buyer.ask(new Buyer.Order(1)))
                    .hasMessageContaining("was spawned with durable(false), so it can't persist its deliveries");
        });
    }

    @Test
    void deliveriesResumeFromAFileJournalInTheNextSystem(@TempDir Path folder) {
        try (var system = ActorSystem.builder().journal(FileJournal.at(folder)).build()) {
            for (int i = 0; i < 1_000; i++) {
                buyer(system, i % BUYERS).send(new Buyer.Order(1));
            }
        }
        try (var system = ActorSystem.builder().journal(FileJournal.at(folder)).build()) {
            var bank = system.actor("bank", BankRef.spec());
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> bank.ask(new Bank.Look()) == 1_000
                            && buyer(system, 0).ask(new Buyer.Look()).paid() == 334);
        }
    }
}
