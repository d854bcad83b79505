package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.runtime.manual.ManualDispatcher;
import java.util.concurrent.ThreadLocalRandom;

/** Creates cells that are never started, for testing the collections that hold them. Thread-safe. */
final class IdleCells {
    private static final Environment ENVIRONMENT = ManualSystems.start(
                    "idle",
                    new ManualDispatcher(),
                    () -> ThreadLocalRandom.current().nextLong())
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
