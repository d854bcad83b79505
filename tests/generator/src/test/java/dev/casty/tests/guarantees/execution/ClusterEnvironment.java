package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.tests.guarantees.program.Action;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/** The nodes, network and storage of a {@link Cluster}, either simulated or real. Nodes are numbered from 0. */
interface ClusterEnvironment {
    ActorSystem node(int number);

    /** Returns the number of nodes that have ever been started. */
    int size();

    /** Starts a new node, and returns its number. */
    int join();

    void kill(int node);

    /** Shuts a node down gracefully. */
    void leave(int node);

    void restart(int node);

    void pause(int node, boolean on);

    void advance(Duration time);

    void moveClock(Duration by);

    void memoryBudget(long bytes);

    void startSchedules();

    /** Returns the switch for a fault of the network or the storage. It may be turned off more than once. */
    Consumer<Boolean> outage(Action.Inject fault, int node);

    /**
     * Takes a backup that has exactly the commits from before the callback.
     *
     * @param down the nodes whose journals are copied, unless the journal is shared
     */
    void backUp(Set<Integer> down, Runnable atThatMoment);

    /** Restores the backup, which loses exactly the commits from between the two callbacks. */
    void restore(Set<Integer> down, Runnable atThatMoment);
}
