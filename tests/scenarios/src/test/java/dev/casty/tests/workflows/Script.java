package dev.casty.tests.workflows;

import java.util.List;

/**
 * One simulation, in which several runs of a saga class meet the same crashes and the same deployment.
 *
 * @param diskMillis the highest latency of a commit
 * @param waves the second wave, if there is one, uses the keys of the first again
 */
record Script(long seed, Topology topology, int diskMillis, List<Wave> waves) {
    /** Returns the first wave with only its starts and refusals, whose outcome doesn't depend on timing. */
    Script withoutRaces() {
        var wave = waves.getFirst();
        var runs = wave.runs().stream()
                .map(run -> new Run(
                        run.id(),
                        run.key(),
                        run.skipped(),
                        run.troubles().stream()
                                .filter(each -> each.kind() == Trouble.Kind.REFUSES)
                                .toList(),
                        run.decision()))
                .toList();
        var starts = wave.events().stream()
                .filter(each -> each.action() instanceof Start)
                .toList();
        return new Script(seed, Topology.SINGLE_NODE, 1, List.of(new Wave(runs, starts, false)));
    }

    enum Topology {
        SINGLE_NODE,
        REPLICAS,
        SHARED_JOURNAL
    }

    /** Runs that overlap in time, with their events in order. */
    record Wave(List<Run> runs, List<Event> events, boolean crashesAfterDecisions) {}

    /** An action, at a time since the beginning of its wave. */
    record Event(long millis, Action action) {}

    sealed interface Action {}

    /** An action that concerns one run. */
    sealed interface Request extends Action {
        String run();
    }

    record Start(String run) implements Request {}

    record Signal(String run, int step, boolean approves) implements Request {}

    record DeliveredSignal(String run, int step) implements Request {}

    record Cancellation(String run, boolean aborts) implements Request {}

    record Audit(String run) implements Request {}

    record Deploy(boolean isGraceful) implements Action {}

    /** Ends the current fault, and begins another unless the fault is {@code NONE}. */
    record Inject(Fault fault, int node) implements Action {}

    enum Fault {
        NONE,
        CRASH,
        RESTART,
        /** All nodes are down for longer than any timeout of a saga. */
        OUTAGE,
        STORAGE_FAILURE,
        SLOW_DISK,
        /** On a single node, this is a crash. */
        PARTITION
    }
}
