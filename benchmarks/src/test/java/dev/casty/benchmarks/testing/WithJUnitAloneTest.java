package dev.casty.benchmarks.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.SystemEvent.ActorRestarted;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.journal.MemoryJournal;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "casty.depth", matches = "deep|release")
class WithJUnitAloneTest {
    private static final long TIMEOUT_SECONDS = 30;
    private static final Duration SHORT = Duration.ofMillis(500);

    private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();

    private Object next() throws InterruptedException {
        var next = seen.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(next).as("something within " + TIMEOUT_SECONDS + " s").isNotNull();
        return next;
    }

    /** A test can't wait half an hour, so it uses a shorter timeout than production does. */
    @Test
    void timer() throws InterruptedException {
        try (var system = ActorSystem.builder().journal(new MemoryJournal()).build()) {
            BasketRef basket = system.actor("basket", BasketRef.spec(SHORT));
            basket.ask(new Basket.Add("teapot"));
            assertThat(basket.ask(new Basket.Articles())).containsExactly("teapot");
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
            while (!basket.ask(new Basket.Articles()).isEmpty()) {
                assertThat(System.nanoTime() - deadline).isNegative();
                Thread.sleep(10);
            }
        }
    }

    @Test
    void supervision() throws InterruptedException {
        var isOpen = new AtomicBoolean();
        try (var system = ActorSystem.create()) {
            system.events().subscribe(ActorRestarted.class, event -> {
                if (event.path().equals("/order")) {
                    seen.add(event);
                }
            });
            BankRef bank = system.actor("bank", BankRef.spec(charge -> {
                if (!isOpen.get()) {
                    throw new IllegalStateException("no cover");
                }
                return new Bank.Receipt(7);
            }));
            WarehouseRef warehouse = system.actor("warehouse", WarehouseRef.spec(seen::add));
            OrderRef order = system.actor("order", OrderRef.spec(bank, warehouse.as(Order.Paid.class)));
            order.send(new Order.Pay(20));
            assertThat(next()).isInstanceOf(ActorRestarted.class);
            isOpen.set(true);
            order.send(new Order.Pay(20));
            assertThat(next()).isEqualTo(new Order.Paid(7));
        }
    }

    @Test
    void anotherActor() throws InterruptedException {
        try (var system = ActorSystem.create()) {
            BankRef bank = system.actor("bank", BankRef.spec(charge -> {
                seen.add(charge);
                return new Bank.Receipt(7);
            }));
            WarehouseRef warehouse = system.actor("warehouse", WarehouseRef.spec(seen::add));
            system.actor("order", OrderRef.spec(bank, warehouse.as(Order.Paid.class)))
                    .send(new Order.Pay(20));
            assertThat(next()).isEqualTo(new Bank.Charge(20));
            assertThat(next()).isEqualTo(new Order.Paid(7));
        }
    }

    /** Tests only a graceful restart, not recovery from a crash. */
    @Test
    void journal() {
        var journal = new MemoryJournal();
        try (var system = ActorSystem.builder().journal(journal).build()) {
            system.actor("basket", BasketRef.spec(Duration.ofMinutes(30))).ask(new Basket.Add("teapot"));
        }
        try (var system = ActorSystem.builder().journal(journal).build()) {
            assertThat(system.actor("basket", BasketRef.spec(Duration.ofMinutes(30)))
                            .ask(new Basket.Articles()))
                    .containsExactly("teapot");
        }
    }

    @Test
    void partition() throws InterruptedException {
        var spec = StockRef.spec().scope(ClusterScope.replicas(3));
        try (var cluster = DevelopmentCluster.start(3)) {
            cluster.node(0).actor("stock", spec).ask(new Stock.Take(), Duration.ofSeconds(TIMEOUT_SECONDS));
            cluster.isolate(0);
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
            while (true) {
                try {
                    assertThat(cluster.node(1).actor("stock", spec).ask(new Stock.Take()))
                            .isLessThan(2);
                    break;
                } catch (AskException notYet) {
                    assertThat(System.nanoTime() - deadline).isNegative();
                    Thread.sleep(10);
                }
            }
            assertThatThrownBy(() -> cluster.node(0).actor("stock", spec).ask(new Stock.Take()))
                    .isInstanceOf(AskException.class);
        }
    }
}
