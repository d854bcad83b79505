package dev.casty.dashboard;

import dev.casty.ActorSystem;
import dev.casty.journal.MemoryJournal;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** A sample system with carts and workers, into which tests inject hangs, deadlocks and failures. */
final class Shop implements AutoCloseable {
    final ActorSystem system =
            ActorSystem.builder().name("shop").journal(new MemoryJournal()).build();
    private final CountDownLatch end = new CountDownLatch(1);

    /** Creates a shop with the given number of idle workers. */
    Shop(int workers) {
        for (int i = 0; i < workers; i++) {
            system.actor("worker-" + i, WorkerRef.spec());
        }
        var ada = cart("ada");
        ada.ask(new Cart.Add("pen", 2, new BigDecimal("1.20")));
        ada.ask(new Cart.Add("ink", 1, new BigDecimal("7.50")));
        ada.ask(new Cart.Remove("pen"));
        ada.ask(new Cart.Pay("4111 1111 1111 1111"));
        cart("grace").ask(new Cart.Add("paper", 500, new BigDecimal("0.02")));
    }

    CartRef cart(String customer) {
        return system.actor("cart-" + customer, CartRef.spec());
    }

    WorkerRef worker(String name) {
        return system.actor(name, WorkerRef.spec());
    }

    /** Returns a worker whose handler blocks until the shop is closed. */
    WorkerRef hang(String name) throws InterruptedException {
        var started = new CountDownLatch(1);
        var worker = worker(name);
        worker.send(new Worker.Hang(started, end));
        started.await();
        return worker;
    }

    /** Deadlocks three workers until their asks time out. */
    void deadlock(Duration timeout) {
        var names = new String[] {"billing", "stock", "shipping"};
        var started = new CountDownLatch(names.length);
        for (int i = 0; i < names.length; i++) {
            worker(names[i]).send(new Worker.AskOther(worker(names[(i + 1) % names.length]), started, timeout));
        }
    }

    /** Sends a message that makes a cart fail. */
    void poison(String customer) {
        cart(customer).send(new Cart.Add("nothing", 0, BigDecimal.ONE));
    }

    @Override
    public void close() {
        end.countDown();
        system.close();
    }
}
