package dev.casty.benchmarks.handover;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.saga.GetResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;

/** Clients that each send their next request when the previous one is answered. */
final class MixedLoad {
    private static final int PURSES = 1_000;

    private enum Kind {
        READ,
        DEPOSIT,
        DELIVERY,
        TRANSACTION,
        REMINDER,
        AWAITED_SAGA,
        SLEEPING_SAGA
    }

    private static final List<Kind> KINDS = List.of(Kind.values());

    private final ActorSystem system;
    private final Duration maxDelay;
    private final List<Thread> clients = new ArrayList<>();
    private final LongAdder answers = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private volatile boolean isOver;

    /** The load's reminders and sleeping sagas become due at random times within {@code maxDelay}. */
    MixedLoad(ActorSystem system, Duration maxDelay) {
        this.system = system;
        this.maxDelay = maxDelay;
    }

    void start(int count) {
        Purse.BOOKINGS.reset();
        for (int i = 0; i < count; i++) {
            clients.add(Thread.ofVirtual().start(this::sendRequests));
        }
    }

    /** Reports the work that is done by now, and lets the clients end. */
    void stop() {
        isOver = true;
        new Reading("answers", answers.doubleValue()).print();
        new Reading("bookings", Purse.BOOKINGS.doubleValue()).print();
    }

    /** Waits for the open requests, and reports how many requests have failed in all. */
    void drain() throws InterruptedException {
        for (var client : clients) {
            client.join();
        }
        new Reading("failures", failures.doubleValue()).print();
    }

    private void sendRequests() {
        while (!isOver) {
            try {
                send(ThreadLocalRandom.current());
                answers.increment();
            } catch (RuntimeException e) {
                System.err.println("A request failed: " + e);
                failures.increment();
            }
        }
    }

    private void send(Random random) {
        int from = random.nextInt(PURSES);
        int to = (from + random.nextInt(1, PURSES)) % PURSES;
        var payer = PurseRef.of(system, from);
        var payee = PurseRef.of(system, to);
        var id = Long.toHexString(random.nextLong());
        var delay = Duration.ofMillis(random.nextLong(1, maxDelay.toMillis()));
        switch (KINDS.get(random.nextInt(KINDS.size()))) {
            case READ -> payer.ask(new Purse.GetBalance());
            case DEPOSIT -> payee.once(id).ask(new Purse.Book(1));
            case DELIVERY -> payer.once(id).ask(new Purse.Pay(to));
            case TRANSACTION ->
                system.transaction(payer, payee).once(id).run(tx -> {
                    payer.within(tx).ask(new Purse.Book(-1));
                    payee.within(tx).ask(new Purse.Book(1));
                });
            case REMINDER -> payer.once(id).ask(new Purse.PayLater(to, delay));
            case AWAITED_SAGA -> {
                var saga = RemittanceRef.of(system, id);
                saga.ask(new Remittance.Order(from, to, Duration.ZERO));
                saga.once(id).ask(new GetResult());
            }
            case SLEEPING_SAGA -> RemittanceRef.of(system, id).ask(new Remittance.Order(from, to, delay));
        }
    }
}
