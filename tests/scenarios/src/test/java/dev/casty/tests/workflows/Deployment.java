package dev.casty.tests.workflows;

import dev.casty.ActorSystem;
import java.time.Duration;
import java.util.List;

/** The simulated nodes on which a script runs. At most one fault is active at a time. */
interface Deployment {
    Duration OUTAGE = Duration.ofMinutes(2);
    /** A simulated disk writes one entry at a time, so a higher latency would leave a backlog of many minutes. */
    Duration SLOW_COMMIT = Duration.ofMillis(200);

    /** Returns the running nodes, of which there is at least one. */
    List<ActorSystem> nodes();

    Duration now();

    void advance(Duration time);

    <T> void provide(Class<T> type, T value);

    void inject(Script.Inject fault);

    /** Replaces the release on one node after the other, and runs a task when both releases are running. */
    void deploy(CompiledRelease release, boolean isGraceful, Runnable onMixed);
}
