package dev.casty.tests.classes;

import java.util.List;
import java.util.SortedSet;

/** The result of checking one generated actor. */
sealed interface Verdict {
    Program program();

    /** The actor compiled without a diagnostic and behaved like the plain object. */
    record Equal(Program program, int recoveredSnapshots, int recoveredChanges) implements Verdict {}

    /**
     * Casty reported a risky feature in the user's own code.
     *
     * @param diagnostics the severities and codes, such as {@code error CASTY-0202}
     */
    record Rejected(Program program, SortedSet<String> diagnostics) implements Verdict {}

    /** Casty broke its promise, probably because of one of the suspects. */
    record Violation(Program program, Kind kind, List<Part> suspects, String detail) implements Verdict {
        /** Suspects the risky parts, or all if there is none. */
        Violation(Program program, Kind kind, String detail) {
            this(
                    program,
                    kind,
                    program.parts().stream()
                            .filter(each -> each.feature().isRisky()
                                    || !program.blueprint().isRisky())
                            .toList(),
                    detail);
        }

        String summary() {
            return kind + " in " + suspects + ", seed " + program.blueprint().seed();
        }

        String report() {
            return summary() + "\nfeatures: " + program.parts() + "\n" + detail + "\n" + program.listing();
        }
    }

    /** The kinds of violation. */
    enum Kind {
        /** The compiler threw an exception, or reported an error without a position. */
        PROCESSOR_CRASH,
        ERROR_IN_GENERATED_FILE,
        /** An error in the user's file has no code. The generator may have written invalid Java. */
        ERROR_WITHOUT_CODE,
        /** An actor without a risky feature got a diagnostic. */
        CLEAN_CLASS_REJECTED,
        NEVER_STARTS,
        /** The actor started once, but stopped instead of recovering its state. */
        NEVER_RECOVERS,
        /** An ask failed with an exception that names a field, and the actor kept running. */
        REFUSED,
        /** Any other ask failed, or the ref doesn't accept a handler's message. */
        ASK_FAILED,
        /** A reply differed although the actor had never been restarted. */
        WRONG_REPLY,
        /** A reply differed after a restart or a rollback. */
        WRONG_AFTER_RESTART,
        /**
         * The actor was right when it was compiled together with its superclasses, but not when they were precompiled.
         */
        WRONG_IF_PRECOMPILED
    }
}
