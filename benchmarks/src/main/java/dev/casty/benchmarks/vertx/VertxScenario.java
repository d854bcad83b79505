package dev.casty.benchmarks.vertx;

import dev.casty.benchmarks.workload.Scenario;
import io.vertx.core.Vertx;

/** A scenario that owns a Vert.x instance and its event bus. */
abstract class VertxScenario implements Scenario {
    final Vertx vertx = Vertx.vertx();

    VertxScenario() {
        vertx.eventBus().registerCodec(new PassThroughCodec());
    }

    final void deploy(AddressedVerticle verticle) {
        var _ = vertx.deployVerticle(verticle).await();
    }

    final void send(String to, Object message) {
        vertx.eventBus().send(to, message, AddressedVerticle.LOCAL);
    }

    @Override
    public void close() {
        var _ = vertx.close().await();
    }
}
