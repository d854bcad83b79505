package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Ignores;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.stream.Emitted;
import dev.casty.tests.guarantees.execution.InjectedFailure;
import dev.casty.tests.guarantees.execution.World;

/** The non-durable follower of the later releases. The first release has its class, as a rolling upgrade requires. */
@Actor
@Keyed(NewExporter.NAME)
@Ignores({Worker.Happened.class, Worker.Published.class})
final class NewExporter {
    static final String NAME = "new-exporter";

    private final World world;
    private final int instance;

    NewExporter(@Provided World world) {
        this.world = world;
        instance = world.nextCaller();
    }

    @On
    @Retry(abortOn = InjectedFailure.class)
    void export(Emitted<Worker.Event> emitted, NewExporterContext ctx) {
        var event = (Worker.Exported) emitted.event();
        if (!world.call(NAME, instance, event.effect(), ctx.deliveryId().orElse(""))) {
            throw new InjectedFailure(true);
        }
    }
}
