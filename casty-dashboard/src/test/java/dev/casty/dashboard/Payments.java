package dev.casty.dashboard;

import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectPage;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A system whose payment provider can fail and whose journal can stall, with a dashboard that allows repairs. */
final class Payments implements AutoCloseable {
    static final String TOKEN = "the token of ada lovelace";
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    final List<String> charged = new CopyOnWriteArrayList<>();
    final List<String> expired = new CopyOnWriteArrayList<>();
    final AtomicInteger activations = new AtomicInteger();
    volatile @Nullable RuntimeException failure;
    /** Reads of the journal complete only after this future. */
    volatile CompletableFuture<Void> stall = CompletableFuture.completedFuture(null);

    final ActorSystem system = ActorSystem.builder()
            .askTimeout(TIMEOUT)
            .journal(this::openJournal)
            .provide(Payments.class, this)
            .build();
    final Dashboard dashboard =
            Dashboard.builder().bind("localhost", 0).operator("ada", TOKEN).start(system);

    record Place(String customer) {}

    record Draft(String customer) {}

    record Expire() {}

    record Charge(String customer) {}

    @Actor
    @Durable
    @Prefix("Order")
    static final class Order {
        private final transient Payments payments;
        String customer = "";

        Order(@Provided Payments payments) {
            this.payments = payments;
        }

        @OnStart
        void start() {
            payments.activations.incrementAndGet();
        }

        @On
        void place(Place place, OrderContext ctx) {
            draft(new Draft(place.customer()), ctx);
            ctx.deliverTo(ctx.system().actor("gateway", GatewayRef.spec())).send(new Charge(customer));
        }

        @On
        void draft(Draft draft, OrderContext ctx) {
            customer = draft.customer();
            ctx.remind("expiry", Duration.ofDays(1), new Expire());
        }

        @On
        void expire(Expire expire) {
            payments.expired.add(customer);
        }
    }

    @Actor
    @Prefix("Gateway")
    static final class Gateway {
        private final Payments payments;

        Gateway(@Provided Payments payments) {
            this.payments = payments;
        }

        @On
        @Retry(initialBackoff = "1h", maxBackoff = "1h", abortOn = IllegalArgumentException.class)
        void charge(Charge charge) {
            var failure = payments.failure;
            if (failure != null) {
                throw failure;
            }
            payments.charged.add(charge.customer());
        }
    }

    private OpenJournal openJournal() {
        var journal = new MemoryJournal().open();
        return (OpenJournal) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OpenJournal.class}, (proxy, method, arguments) -> {
                    var result = method.invoke(journal, arguments);
                    return result instanceof CompletableFuture<?> read ? stall.thenCompose(ended -> read) : result;
                });
    }

    private OrderRef order(String customer) {
        return system.actor("order-" + customer, OrderRef.spec().passivateAfter(Duration.ofHours(1)));
    }

    void place(String customer) {
        order(customer).ask(new Place(customer));
    }

    /** Places orders whose charges fail once, and waits for that. An invalid argument makes them dead letters. */
    void placeFailing(RuntimeException cause, String... customers) {
        long expected = failedEffects() + customers.length;
        failure = cause;
        List.of(customers).forEach(this::place);
        await().atMost(TIMEOUT).until(() -> failedEffects() == expected);
        failure = null;
    }

    /**
     * Creates a passivated order. It has made no delivery, because closing the channel would wake it. Its cell isn't
     * collected as long as the caller holds the ref.
     */
    OrderRef passivatedDraft(String customer) {
        var order = order(customer);
        order.ask(new Draft(customer));
        var operations = system.inspector().operations();
        // Passivation is declined while the actor has unfinished effects.
        await().atMost(TIMEOUT)
                .until(() -> operations.passivate("/order-" + customer).join().repaired() == 1);
        await().atMost(TIMEOUT)
                .until(() ->
                        system.inspector().actor("/order-" + customer).join().isEmpty());
        return order;
    }

    long failedEffects() {
        return effects(EffectFilter.all().containing("Exception")).found();
    }

    EffectPage effects(EffectFilter filter) {
        return system.inspector().operations().effects(filter, "", 100).join();
    }

    @Override
    public void close() {
        stall.complete(null);
        dashboard.close();
        system.close();
    }
}
