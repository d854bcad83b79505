package dev.casty.tests.transactions.protocol;

import java.util.List;
import java.util.Optional;

/** A state machine with invariants. */
interface Model {
    /** A transition. A fault may happen, but doesn't have to. */
    record Step(String name, boolean isFault, State next) {}

    /** Each method adds a step, and returns its state for the caller to change. */
    record Steps(State from, List<Step> all) {
        State add(String name) {
            all.add(new Step(name, false, from.copy()));
            return all.getLast().next();
        }

        State fault(String name) {
            all.add(new Step(name, true, from.copyWithFault()));
            return all.getLast().next();
        }
    }

    State initial();

    int maxFaults();

    void addSteps(State state, Steps steps);

    /** Returns what is wrong with a state. */
    Optional<String> violation(State state, List<Step> steps);
}
