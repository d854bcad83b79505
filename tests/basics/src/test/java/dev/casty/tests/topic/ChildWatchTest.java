package dev.casty.tests.topic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.Provided;
import dev.casty.depth.Seeds;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A watch ends with a move, as a subscription does, so the watcher must start again on its new node. */
class ChildWatchTest {
    private static final int SENSORS = 30;

    @Actor
    static final class Listener {
        record Reading() {}

        private final AtomicInteger listening;

        Listener(@Provided AtomicInteger listening) {
            this.listening = listening;
        }

        @OnStart
        void connect() {
            listening.incrementAndGet();
        }

        @OnStop
        void disconnect() {
            listening.decrementAndGet();
        }

        @On
        void read(Reading reading) {}
    }

    @Actor(methods = true)
    @Durable
    @Keyed("sensor")
    static final class Sensor {
        boolean isEnabled;

        Sensor(int number) {}

        @OnStart
        void start(ChildWatchTest_SensorContext ctx) {
            ctx.watch(ctx.actor(ChildWatchTest_ListenerRef.spec()), new ChildWatchTest_SensorOp.Disable());
        }

        @On
        void enable() {
            isEnabled = true;
        }

        @On
        void disable() {
            isEnabled = false;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void aParentThatWatchesItsChildIsReactivatedAfterAMove(Storage storage) {
        storage.simulate(Seeds.first(), sim -> {}, cluster -> {
            var listening = new AtomicInteger();
            IntStream.range(0, cluster.size()).forEach(each -> cluster.provide(each, AtomicInteger.class, listening));
            IntStream.range(0, SENSORS)
                    .forEach(each ->
                            ChildWatchTest_SensorRef.of(cluster.node(0), each).enable());

            cluster.leave(2);
            cluster.advance(Duration.ofSeconds(20));

            assertThat(listening).hasValue(SENSORS);
        });
    }
}
