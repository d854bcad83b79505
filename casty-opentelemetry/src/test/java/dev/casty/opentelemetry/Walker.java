package dev.casty.opentelemetry;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A durable actor that runs a test's code in its handler, and receives the resulting messages. */
@Actor
@Durable
final class Walker {
    @FunctionalInterface
    interface Step {
        void take(WalkerContext ctx);
    }

    record Go(Step step) {}

    record Arrive(String secret) {}

    record Fetched() {}

    private static final Logger LOG = LoggerFactory.getLogger(Walker.class);

    int steps;
    int arrived;

    /** Each step changes the state, so its messages wait for the journal. */
    @On
    void go(Go msg, WalkerContext ctx) {
        steps++;
        msg.step().take(ctx);
    }

    @On
    int arrive(Arrive msg) {
        LOG.info("arrived");
        return ++arrived;
    }

    @On
    void fetched(Fetched msg) {}
}
