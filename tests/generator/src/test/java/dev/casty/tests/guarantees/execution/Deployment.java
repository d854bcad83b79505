package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Release;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The nodes that a program runs on. */
interface Deployment {
    /** Returns the running nodes; there is always at least one. */
    List<ActorSystem> nodes();

    /** Returns the version that the application passes to the constructors of its actors. */
    int version();

    /** Returns the release that a running node runs. */
    Release release(ActorSystem node);

    /** Restarts all nodes, or the next one that runs another release. Some node must run another release. */
    void deploy(Action.Deploy deploy);

    void advance(long millis);

    void moveClock(long byMillis);

    void memoryBudget(long bytes);

    void startSchedules();

    /** Starts a fault of the nodes, the network or the storage, and returns the task that ends it. */
    Runnable inject(Action.Inject fault);

    /** Kills all nodes, and starts them again. */
    void crashAll();

    /** Returns the size in bytes of each record by its path, if the storage can list them. May restart the nodes. */
    Optional<Map<String, Integer>> storedBytes();

    /** Returns all entries as text, or an empty string if the storage can't list them. May restart the nodes. */
    default String storedText() {
        return "";
    }
}
