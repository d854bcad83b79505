package dev.casty.runtime.durable;

import static dev.casty.runtime.durable.Rollback.Fact.ABANDONED;
import static dev.casty.runtime.durable.Rollback.Fact.CHANGED;
import static dev.casty.runtime.durable.Rollback.Fact.DERIVED_STATE;
import static dev.casty.runtime.durable.Rollback.Fact.HANDLE;
import static dev.casty.runtime.durable.Rollback.Fact.IN_TRANSACTION;
import static dev.casty.runtime.durable.Rollback.Fact.IRREVERSIBLE;
import static dev.casty.runtime.durable.Rollback.Fact.NEW_BEHAVIORS;
import static dev.casty.runtime.durable.Rollback.Fact.OWN_TIMER;

import java.util.Collections;
import java.util.Set;

/**
 * The effect of a {@link Turn}'s rollback on the instance and on its actions in memory. Its changes and its
 * outgoing effects are always discarded.
 */
public record Rollback(Instance instance, Actions undone) {
    public enum Cause {
        /** The handler has refused its message. The turn continues, to record that. */
        REFUSAL,
        /** The handler has failed, and is retried without a restart. The turn continues, to count the attempt. */
        RETRY,
        /** A transaction is aborted before it has any entries. */
        ABORT,
        /** A transaction is aborted, and its entries have been dropped. */
        LATE_ABORT,
        /** A hook or a callback has seen fields that were rolled back. The turn continues. */
        STALE_CODE,
        /** Anything else has failed. Supervision decides what follows. */
        FAILURE
    }

    public enum Instance {
        /** It stays, with the committed values in its fields. */
        KEEP,
        /** It stays, and its fields are read from the journal again. */
        RELOAD,
        /** The actor restarts after the turn, which doesn't count as a failure. */
        REPLACE,
        /** Nothing is written from it any more. */
        ABANDON
    }

    public enum Actions {
        ALL_BUT_OWN_TIMER,
        ALL
    }

    enum Fact {
        IN_TRANSACTION,
        /** The class may derive state from its fields, such as an index in a transient field, which no rollback restores. */
        DERIVED_STATE,
        /** A field or the behavior stack had changed. */
        CHANGED,
        /** The behaviors had to be created again, so that the changes of their callbacks would be lost. */
        NEW_BEHAVIORS,
        /** The turn has an action for {@link ActionTarget#HANDLE}. */
        HANDLE,
        /** The turn has an action for {@link ActionTarget#OWN_TIMER}. */
        OWN_TIMER,
        /** The turn has performed an action that only a restart can undo. */
        IRREVERSIBLE,
        /** An earlier rollback has given up the instance. */
        ABANDONED
    }

    static Rollback of(Cause cause, Set<Fact> facts) {
        var undone =
                cause == Cause.REFUSAL && !facts.contains(IN_TRANSACTION) ? Actions.ALL_BUT_OWN_TIMER : Actions.ALL;
        var instance = switch (cause) {
            case REFUSAL -> isStale(undone, facts) ? Instance.REPLACE : Instance.KEEP;
            case RETRY, ABORT ->
                isStale(undone, facts) || facts.contains(NEW_BEHAVIORS) ? Instance.REPLACE : Instance.KEEP;
            case LATE_ABORT ->
                Collections.disjoint(facts, Set.of(DERIVED_STATE, IRREVERSIBLE, ABANDONED))
                        ? Instance.RELOAD
                        : Instance.REPLACE;
            case STALE_CODE -> Instance.KEEP;
            case FAILURE -> Instance.ABANDON;
        };
        return new Rollback(instance, undone);
    }

    /** Whether an instance whose fields are restored may still refer to what has been undone. */
    private static boolean isStale(Actions undone, Set<Fact> facts) {
        boolean losesHandle = facts.contains(HANDLE) || (undone == Actions.ALL && facts.contains(OWN_TIMER));
        return (facts.contains(DERIVED_STATE) && (facts.contains(CHANGED) || losesHandle))
                || facts.contains(IRREVERSIBLE);
    }
}
