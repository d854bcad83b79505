package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;

/** Beans that call actors are destroyed before the system closes, and beans that actors use afterward. */
class CallerDestructionTest {
    /** Records the destruction of each bean, and whether the system was still open. */
    static final class Events {
        final List<String> all = new CopyOnWriteArrayList<>();

        DisposableBean recorder(String name, ActorSystem system) {
            return () -> all.add(name + (system.health().ready() ? " before" : " after"));
        }
    }

    record Bank(DisposableBean client, DisposableBean recorder) implements Till.Bank, DisposableBean {
        @Override
        public String charge(String customer, int cents) {
            return "paid";
        }

        @Override
        public void destroy() throws Exception {
            recorder.destroy();
        }
    }

    /** Stands for a connection factory, which stops after the system, and looks up a bean when it does. */
    static final class Connections implements SmartLifecycle {
        private final Runnable onStop;
        private boolean isRunning;

        Connections(Runnable onStop) {
            this.onStop = onStop;
        }

        @Override
        public void start() {
            isRunning = true;
        }

        @Override
        public void stop() {
            isRunning = false;
            onStop.run();
        }

        @Override
        public boolean isRunning() {
            return isRunning;
        }

        @Override
        public int getPhase() {
            return 0;
        }
    }

    static final class Beans {
        @Bean
        DisposableBean client(Events events, ActorSystem system) {
            return events.recorder("client of the bank", system);
        }

        @Bean
        Bank bank(Events events, ActorSystem system, @Qualifier("client") DisposableBean client) {
            return new Bank(client, events.recorder("bank", system));
        }

        @Bean
        TillRef till(ActorSystem system) {
            return system.actor(TillRef.spec("ada"));
        }

        @Bean
        DisposableBean batch(Events events, TillRef till) {
            return () -> events.all.add("batch " + till.ask(new Till.Charge(1)));
        }

        @Bean
        DisposableBean collector(Events events, ActorSystem system, @Qualifier("batch") DisposableBean batch) {
            return events.recorder("collector", system);
        }

        @Bean
        Connections connections(Events events, BeanFactory beans) {
            return new Connections(() -> {
                beans.getBean("batch");
                events.all.add("connections");
            });
        }
    }

    @Test
    void eachBeanIsDestroyedOnceAndOnItsSideOfTheClose() {
        var events = new Events();

        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class))
                .withBean(Events.class, () -> events)
                .withUserConfiguration(Beans.class)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(events.all)
                .containsExactly(
                        "collector before", "batch paid", "connections", "bank after", "client of the bank after");
    }

    /** Collects what actors report in some way that the starter can't see. */
    static final class Collector implements DisposableBean {
        private final Events events;

        Collector(Events events, ActorSystem system) {
            this.events = events;
        }

        @Override
        public void destroy() {
            List.of("collector").forEach(each -> events.all.add(each));
        }
    }

    /** Asks an actor from a lambda in a helper method. */
    static final class Flusher implements DisposableBean {
        private final Events events;
        private final TillRef till;

        Flusher(Events events, ActorSystem system) {
            this.events = events;
            till = system.actor(TillRef.spec("ada"));
        }

        @Override
        public void destroy() {
            flush();
        }

        private void flush() {
            List.of(1).forEach(cents -> events.all.add(till.ask(new Till.Charge(cents))));
        }
    }

    @Test
    void aBeanWhoseDestroyMethodCallsNoActorOutlivesTheSystem() {
        var events = new Events();

        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class))
                .withBean(Events.class, () -> events)
                .withBean(Till.Bank.class, () -> (customer, cents) -> "paid")
                .withBean(Connections.class, () -> new Connections(() -> events.all.add("connections")))
                .withBean(Flusher.class)
                .withBean(Collector.class)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(events.all).containsExactly("paid", "connections", "collector");
    }
}
