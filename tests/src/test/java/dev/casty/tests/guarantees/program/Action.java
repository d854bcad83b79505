package dev.casty.tests.guarantees.program;

import java.util.List;

/** One step of a program's main thread. Node numbers are taken modulo the number of running nodes. */
public sealed interface Action {
    /** Spawns an actor and all actors that the commands mention, and asks it without waiting for the reply. */
    record Ask(int node, String actor, List<Command> commands) implements Action {}

    /** Like {@link Ask}, with an id. It is repeated with each later request of its kind, and when all faults have ended. */
    record AskOnce(int node, String actor, List<Command> commands) implements Action {}

    /** Enqueues messages in a database transaction, which stays open for the given time while later actions run. */
    record Transact(int node, List<Command.Deliver> messages, int millis, boolean commits) implements Action {}

    /** Makes a trade with the account or saga that has this number, without waiting for the reply. */
    record Shop(int node, Trade trade, int number) implements Action {}

    /** Queries an actor that never changes. */
    record Query(int node) implements Action {}

    /** Spawns an actor, and reads its events from the start for the rest of the run. */
    record Follow(int node, String actor) implements Action {}

    /** Applies a remedy to an actor, or to each of its effects that it suits, while the following actions run. */
    record Repair(int node, String actor, Remedy remedy) implements Action {}

    /**
     * Restarts nodes with a release. A rollout that is still incomplete after the last action is completed then.
     *
     * @param atOnce whether to restart all nodes together, or only the next one that runs another release
     * @param isGraceful whether to shut down instead of being killed. The nodes of a whole cluster are always killed
     */
    record Deploy(Release release, boolean atOnce, boolean isGraceful) implements Action {}

    /** Sets the memory budget of all nodes, until the next action of this kind. */
    record Budget(int bytes) implements Action {}

    /** Advances virtual time. With zero, a single node runs only some of its pending work. */
    record Wait(int millis) implements Action {}

    /**
     * Starts a fault, which lasts for the given time while the following actions run.
     *
     * @param target selects the node, the imported actor, or the direction of a clock jump
     */
    record Inject(Fault fault, int target, int millis) implements Action {}
}
