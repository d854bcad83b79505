package dev.casty.benchmarks.testing.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "casty.depth", matches = "deep|release")
class WithPekkoTest {
    private static final Config JOURNAL = ConfigFactory.parseString("""
        pekko.persistence.testkit.events.serialize = off
        pekko.actor.testkit.typed.single-expect-default = 60s
        """)
            .withFallback(PersistenceTestKitPlugin.getInstance().config());
    private static final Config NODE = ConfigFactory.parseString("""
        pekko.actor.provider = cluster
        pekko.actor.allow-java-serialization = on
        pekko.actor.warn-about-java-serializer-usage = off
        pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
        pekko.remote.artery.advanced.test-mode = on
        pekko.cluster.jmx.multi-mbeans-in-same-jvm = on
        pekko.cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
        pekko.cluster.split-brain-resolver.stable-after = 3s
        """);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private ActorTestKit kit = ActorTestKit.create(ManualTime.config().withFallback(JOURNAL));

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
    }

    @Test
    void timer() {
        var articles = kit.<List<String>>createTestProbe();
        var basket = kit.spawn(Basket.create());
        basket.tell(new Basket.Add("teapot"));
        basket.tell(new Basket.Articles(articles.ref()));
        articles.expectMessage(List.of("teapot"));
        ManualTime.get(kit.system()).timePasses(Duration.ofMinutes(29));
        basket.tell(new Basket.Articles(articles.ref()));
        articles.expectMessage(List.of("teapot"));
        ManualTime.get(kit.system()).timePasses(Duration.ofMinutes(1));
        basket.tell(new Basket.Articles(articles.ref()));
        articles.expectMessage(List.of());
    }

    @Test
    void supervision() {
        var bank = kit.createTestProbe(Order.Charge.class);
        var warehouse = kit.createTestProbe(Order.Paid.class);
        var order = kit.spawn(Order.create(bank.ref(), warehouse.ref()));
        LoggingTestKit.error(IllegalStateException.class).expect(kit.system(), () -> {
            order.tell(new Order.Pay(20));
            bank.receiveMessage().replyTo().tell(new Order.Receipt(-1));
            return null;
        });
        order.tell(new Order.Pay(20));
        bank.receiveMessage().replyTo().tell(new Order.Receipt(7));
        warehouse.expectMessage(new Order.Paid(7));
    }

    @Test
    void anotherActor() {
        var bank = kit.createTestProbe(Order.Charge.class);
        var warehouse = kit.createTestProbe(Order.Paid.class);
        kit.spawn(Order.create(bank.ref(), warehouse.ref())).tell(new Order.Pay(20));
        var charge = bank.receiveMessage();
        assertThat(charge.cents()).isEqualTo(20);
        charge.replyTo().tell(new Order.Receipt(7));
        warehouse.expectMessage(new Order.Paid(7));
    }

    /** The journal belongs to the system, so only the actor is restarted. */
    @Test
    void journal() {
        var articles = kit.<List<String>>createTestProbe();
        var basket = kit.spawn(Basket.create());
        basket.tell(new Basket.Add("teapot"));
        basket.tell(new Basket.Articles(articles.ref()));
        articles.expectMessage(List.of("teapot"));
        kit.stop(basket);
        kit.spawn(Basket.create()).tell(new Basket.Articles(articles.ref()));
        articles.expectMessage(List.of("teapot"));
    }

    /** The test kit has no support for this, so the test runs three nodes in one JVM in real time. */
    @Test
    void partition() throws ReflectiveOperationException {
        var nodes = new ArrayList<ActorSystem<Void>>();
        try {
            for (int i = 0; i < 3; i++) {
                nodes.add(ActorSystem.create(Behaviors.empty(), "shop", NODE));
                Cluster.get(nodes.get(i))
                        .manager()
                        .tell(Join.create(
                                Cluster.get(nodes.getFirst()).selfMember().address()));
                awaitMembers(nodes.getFirst(), i + 1);
            }
            nodes.forEach(each -> awaitMembers(each, 3));
            var stocks = nodes.stream()
                    .map(each -> ClusterSingleton.get(each).init(SingletonActor.of(Stock.create(3), "stock")))
                    .toList();
            assertThat(take(nodes.getFirst(), stocks.getFirst(), TIMEOUT)).isEqualTo(2);
            Network.cut(nodes.get(0), nodes.get(1));
            Network.cut(nodes.get(0), nodes.get(2));
            awaitMembers(nodes.get(1), 2);
            assertThat(take(nodes.get(1), stocks.get(1), TIMEOUT)).isNotNegative();
            assertThatThrownBy(() -> take(nodes.get(0), stocks.get(0), Duration.ofSeconds(1)))
                    .hasCauseInstanceOf(TimeoutException.class);
        } finally {
            nodes.forEach(ActorSystem::terminate);
        }
    }

    private static int take(ActorSystem<?> node, ActorRef<Stock.Take> stock, Duration timeout) {
        return AskPattern.ask(stock, Stock.Take::new, timeout, node.scheduler())
                .toCompletableFuture()
                .join();
    }

    private void awaitMembers(ActorSystem<?> node, int count) {
        kit.createTestProbe().awaitAssert(TIMEOUT, () -> {
            assertThat(Cluster.get(node).state().getMembers())
                    .hasSize(count)
                    .allMatch(each -> each.status() == MemberStatus.up());
            return null;
        });
    }
}
