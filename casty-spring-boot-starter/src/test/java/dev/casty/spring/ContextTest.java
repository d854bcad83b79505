package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Tests how properties and beans configure the system, without a web server. */
class ContextTest {
    private final ApplicationContextRunner contexts =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class));

    /** A bank that records its destruction, and depends on the actor system. */
    @Configuration(proxyBeanMethods = false)
    static class WithBank {
        static final List<String> EVENTS = Collections.synchronizedList(new ArrayList<>());

        record SlowBank(ActorSystem system) implements Till.Bank, DisposableBean {
            @Override
            public String charge(String customer, int cents) {
                EVENTS.add("charged " + customer);
                return "paid";
            }

            @Override
            public void destroy() {
                EVENTS.add("bank closed");
            }
        }

        @Bean
        Till.Bank bank(ActorSystem system) {
            return new SlowBank(system);
        }
    }

    @Test
    void pendingMessagesAreHandledBeforeBeansAreDestroyed() {
        WithBank.EVENTS.clear();
        contexts.withUserConfiguration(WithBank.class).run(context -> {
            var system = context.getBean(ActorSystem.class);
            system.actor("ada", TillRef.spec("ada")).send(new Till.Charge(1));
            context.getSourceApplicationContext().close();
            assertThat(WithBank.EVENTS).containsExactly("charged ada", "bank closed");
        });
    }

    @Test
    void requireProvidedFailsStartupIfABeanIsMissing() {
        contexts.withPropertyValues("casty.require-provided=true")
                .run(context -> assertThat(context)
                        .hasFailed()
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("Till takes dev.casty.spring.Till$Bank as its parameter bank"));
    }

    @Test
    void durableActorsKeepTheirStateInTheFolder(@TempDir Path folder) {
        var durable = contexts.withPropertyValues("casty.journal=" + folder.resolve("states"));
        durable.run(context -> context.getBean(ActorSystem.class)
                .actor("count", CounterRef.spec())
                .ask(new Counter.Add(3)));
        durable.run(context -> assertThat(context.getBean(ActorSystem.class)
                        .actor("count", CounterRef.spec())
                        .ask(new Counter.Add(4)))
                .isEqualTo(7));
    }

    @Test
    void twoApplicationsFormACluster() {
        var node = contexts.withUserConfiguration(WithBank.class)
                .withPropertyValues(
                        "casty.cluster.enabled=true",
                        "casty.cluster.network=local",
                        "casty.cluster.host=127.0.0.1",
                        "casty.cluster.port=0");
        node.run(first -> {
            var system = first.getBean(ClusterSystem.class);
            node.withPropertyValues("casty.cluster.seeds=" + system.address()).run(second -> {
                var other = second.getBean(ClusterSystem.class);
                assertThat(other.members()).hasSize(2);
                var spec = TillRef.spec("bob").scope(ClusterScope.cluster());
                for (int i = 0; i < 8; i++) {
                    assertThat(other.actor("till-" + i, spec).ask(new Till.Charge(5)))
                            .isEqualTo("paid");
                }
            });
        });
    }

    @Test
    void aRunningHandlerFinishesBeforeTheContextCloses() {
        contexts.withUserConfiguration(WithBank.class).run(context -> {
            var begun = new CountDownLatch(1);
            var end = new CountDownLatch(1);
            var reply = context.getBean(ActorSystem.class)
                    .actor("ada", TillRef.spec("ada"))
                    .askAsync(new Till.Wait(begun, end), Duration.ofSeconds(30));
            assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
            var closing = Thread.ofPlatform().start(context.getSourceApplicationContext()::close);
            end.countDown();
            closing.join();
            assertThat(reply).isCompletedWithValue("done");
        });
    }
}
