package dev.casty.tests.guarantees.execution;

import dev.casty.AskException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.postgres.outbox.OutboxTransfer;
import java.sql.SQLException;
import java.time.Duration;

/** Stands in for a node's outbox thread. It polls only while there are rows, which keeps idle virtual time cheap. */
@Actor
final class Poller {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    record Wake() {}

    record Poll() {}

    private final SimulatedOutbox outbox;
    private boolean isPolling;

    Poller(@Provided World world) {
        outbox = world.outbox();
    }

    @On
    void wake(Wake wake, PollerContext ctx) {
        if (!isPolling) {
            poll(new Poll(), ctx);
        }
    }

    @On
    void poll(Poll poll, PollerContext ctx) {
        boolean hasProgressed;
        try {
            hasProgressed = OutboxTransfer.run(outbox.connect(ctx.system()), ctx.system(), outbox.newId());
        } catch (SQLException | AskException retried) {
            hasProgressed = false;
        }
        isPolling = !outbox.isEmpty();
        if (isPolling) {
            ctx.schedule(hasProgressed ? Duration.ofMillis(1) : INTERVAL, poll);
        }
    }
}
