package dev.casty.tests.telemetry;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.concurrent.atomic.AtomicReference;

/** Records and returns the context that its node's {@link Trail} has bound to the handler's thread. */
@Actor
final class Echo {
    record Note() {}

    record Tell() {}

    /** The listener on the node that hosts these actors. */
    static final AtomicReference<Trail> TRAIL = new AtomicReference<>();

    private String noted = "";

    @On
    void note(Note msg) {
        noted = TRAIL.get().here();
    }

    @On
    String tell(Tell msg) {
        return noted + " " + TRAIL.get().here();
    }
}
