package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Ignores;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.tests.guarantees.execution.InjectedFailure;
import dev.casty.tests.guarantees.execution.World;

/** The non-durable follower of the first release. The later releases keep it only for the events that are pending. */
@Actor
@Keyed(OldExporter.NAME)
@Ignores({Worker.Happened.class, Worker.Published.class})
final class OldExporter {
    static final String NAME = "old-exporter";

    private final World world;
    private final int instance;

    OldExporter(@Provided World world) {
        this.world = world;
        instance = world.nextCaller();
    }

    /** The limit must not apply to events. */
    @On
    @Retry(maxAttempts = 2)
    void export(Worker.Exported event, OldExporterContext ctx) {
        if (!world.call(NAME, instance, event.effect(), ctx.deliveryId().orElse(""))) {
            throw new InjectedFailure(true);
        }
    }
}
