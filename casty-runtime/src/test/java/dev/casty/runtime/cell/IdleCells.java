package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.manual.ManualDispatcher;
import dev.casty.runtime.manual.ManualTime;
import dev.casty.runtime.system.LocalSystem;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Creates cells that are never started, for testing the collections that hold them. Thread-safe. */
final class IdleCells {
    private static final ManualTime TIME = new ManualTime();
    private static final Environment ENVIRONMENT = LocalSystem.start(
                    new SystemConfig("idle", Duration.ofSeconds(1), null),
                    new Platform(
                            TIME,
                            TIME,
                            new ManualDispatcher(),
                            Runnable::run,
                            () -> ThreadLocalRandom.current().nextLong()))
            .environment();
    private static final ActorSpec<Script.Ref> SPEC = Script.spec(Script::new);

    private IdleCells() {}

    static Cell anonymous() {
        return Cell.topLevel(ENVIRONMENT, null, SPEC);
    }

    static Cell named(String name) {
        return Cell.topLevel(ENVIRONMENT, name, SPEC);
    }
}
