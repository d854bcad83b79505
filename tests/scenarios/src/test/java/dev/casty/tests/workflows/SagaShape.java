package dev.casty.tests.workflows;

import java.util.List;

/**
 * A generated saga class in its two releases.
 *
 * @param steps the steps of both releases, with a moved step at its first position
 * @param callsOutsideSteps whether the start and an ordinary handler call an account too
 * @param hasFailingHandlers whether conditions and {@code @Await} methods may throw
 * @param reversesUnknownCalls whether the undo of a fan-out also reverses the calls with an unknown result
 * @param isExtracted whether the work of each step is in the method of a record, instead of in the step itself
 */
record SagaShape(
        long seed,
        List<StepShape> steps,
        Change change,
        boolean callsOutsideSteps,
        boolean hasFailingHandlers,
        boolean reversesUnknownCalls,
        boolean isExtracted) {
    /** The suffix of the name of a moved step's replacement. */
    static final String MOVED = "Moved";

    /**
     * The difference between the releases.
     *
     * @param step the number of the changed step
     * @param position the index of the step before which a moved step is inserted
     */
    record Change(Kind kind, int step, int position) {
        enum Kind {
            ADD,
            RENAME,
            RETIRE,
            MOVE
        }

        boolean is(Kind expected, StepShape candidate) {
            return kind == expected && step == candidate.number();
        }
    }

    String className() {
        return "Flow" + seed + (isExtracted ? "Extracted" : "");
    }

    /** Returns the same saga after a refactoring that must not change what it does. */
    SagaShape extracted() {
        return new SagaShape(seed, steps, change, callsOutsideSteps, hasFailingHandlers, reversesUnknownCalls, true);
    }

    /** Returns the step with a name from a status, which may be that of a replacement. */
    StepShape step(String name) {
        return steps.stream()
                .filter(each -> each.name().equals(name.replace(MOVED, "")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(className() + " has no step '" + name + "'"));
    }

    List<StepShape> awaits() {
        return steps.stream()
                .filter(each -> each.work() == StepShape.Work.AWAIT)
                .toList();
    }
}
