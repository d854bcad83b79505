package dev.casty.runtime.actor.host;

import dev.casty.Cancellable;
import dev.casty.Health;
import java.util.List;
import java.util.function.Supplier;

/** An actor system to whose {@link Health} another Casty module can contribute. Thread-safe. */
public interface HealthChecks {
    /** Includes the check's reasons in every health report, until it is canceled. The check must not block. */
    Cancellable addHealthCheck(Supplier<List<Health.Reason>> check);
}
