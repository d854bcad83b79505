package dev.casty.tests.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.cluster.ClusterSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A non-durable actor that records a heartbeat on a timer. */
@Actor
final class Beacon {
    /** The heartbeats of all beacons, in order. Each token was valid when it was recorded. */
    static final List<Sign> SIGNS = new CopyOnWriteArrayList<>();

    record Sign(String name, String node, long token) {}

    record Tick() {}

    record Where() {}

    record Count() {}

    record Stop() {}

    record Delete() {}

    static final Duration INTERVAL = Duration.ofMillis(50);

    private final String name;
    private int count;

    Beacon(String name) {
        this.name = name;
    }

    @OnStart
    void start(BeaconContext ctx) {
        ctx.tick(INTERVAL, new Tick());
    }

    @On
    void tick(Tick tick, BeaconContext ctx) {
        count++;
        SIGNS.add(new Sign(name, ClusterSystem.of(ctx.system()).nodeId(), ctx.fencingToken()));
    }

    @On
    String where(Where question, BeaconContext ctx) {
        return ClusterSystem.of(ctx.system()).nodeId();
    }

    /** Returns the number of heartbeats since this activation started. */
    @On
    int count(Count question) {
        return count;
    }

    @On
    void stop(Stop stop, BeaconContext ctx) {
        ctx.stop();
    }

    @On
    void delete(Delete delete, BeaconContext ctx) {
        ctx.deleteState();
    }
}
