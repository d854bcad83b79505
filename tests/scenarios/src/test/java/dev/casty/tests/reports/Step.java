package dev.casty.tests.reports;

import java.util.List;

/** Something that happens to a running program. A step that is impossible at the time is skipped, so any list of steps is valid. */
sealed interface Step {
    /** Sends requests, concurrently for different keys. */
    record Traffic(List<Request> requests) implements Step {}

    /** Restarts a node with a release, which may be the one that it ran before. */
    record Deploy(int node, int release) implements Step {}

    /** Compares all read models with the model, using queries that the seed selects. */
    record Check(int seed) implements Step {}

    /** Compares the states with the model, which activates every account. */
    record ReadStates() implements Step {}

    /** Rebuilds every projection. */
    record Rebuild() implements Step {}

    /** Calls {@code remove} for the projections that no node has. */
    record RemoveUnusedProjections() implements Step {}

    /** Lets a projection's handler fail once after its write, following this many successful calls. */
    record FailHandler(int successes) implements Step {}

    record TerminateBackends() implements Step {}

    /** Runs {@code pg_dump} while the nodes are running. */
    record Dump() implements Step {}

    /** Stops the nodes, restores the last dump over the tables or into a new database, and starts a release. */
    record Restore(boolean inPlace, int release) implements Step {}

    /** Moves to a new database by logical replication, with traffic while it copies. */
    record Move(Traffic meanwhile) implements Step {}
}
