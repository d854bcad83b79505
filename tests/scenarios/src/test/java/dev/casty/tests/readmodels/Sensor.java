package dev.casty.tests.readmodels;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Projection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An emitter with a short retention. */
@Actor
@Durable
@Keyed("rm.sensor")
@Emits(Sensor.Reading.class)
@EventLog(retention = "1d")
final class Sensor {
    record Reading(int value) {}

    Sensor(String name) {}

    @On
    void read(Reading reading, SensorContext ctx) {
        ctx.emit(reading);
    }

    @Projection(value = "readings", of = Sensor.class)
    static final class Readings {
        final List<Integer> values = new CopyOnWriteArrayList<>();
        Runnable beforeEach = () -> {};
        Runnable beforeRebuild = () -> {};

        @On
        void add(Reading reading) {
            beforeEach.run();
            values.add(reading.value());
        }

        @OnRebuild
        void clear() {
            beforeRebuild.run();
            values.clear();
        }
    }
}
