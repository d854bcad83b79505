package dev.casty.tests.telemetry;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.concurrent.atomic.AtomicReference;

/** Records and returns the context that its node's {@link ContextListener} has bound to the handler's thread. */
@Actor
final class Echo {
    record Note() {}

    record Tell() {}

    /** The listener on the node that hosts these actors. */
    static final AtomicReference<ContextListener> TRAIL = new AtomicReference<>();

    private String noted = "";

    @On
    void note(Note msg) {
        noted = TRAIL.get().bound();
    }

    @On
    String tell(Tell msg) {
        return noted + " " + TRAIL.get().bound();
    }
}
