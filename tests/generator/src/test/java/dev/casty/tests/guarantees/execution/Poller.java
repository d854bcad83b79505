package dev.casty.tests.guarantees.execution;

import dev.casty.AskException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.postgres.outbox.OutboxTransfer;
import dev.casty.postgres.outbox.OutboxTransfer.Outcome;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Stands in for a node's outbox thread. It polls only while there are rows, which keeps idle virtual time cheap. */
@Actor
final class Poller {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    record Wake() {}

    record Poll() {}

    private final SimulatedOutbox outbox;
    private @Nullable OutboxTransfer transfer;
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
        if (transfer == null) {
            transfer = new OutboxTransfer(ctx.system());
        }
        boolean hasProgressed;
        try {
            var outcome = transfer.step(outbox.connect(ctx.system()), outbox.newId());
            hasProgressed = outcome == Outcome.UNFINISHED || outcome == Outcome.PROGRESSED;
        } catch (SQLException | AskException retried) {
            hasProgressed = false;
        }
        isPolling = !outbox.isEmpty();
        if (isPolling) {
            ctx.schedule(hasProgressed ? Duration.ofMillis(1) : INTERVAL, poll);
        }
    }
}
