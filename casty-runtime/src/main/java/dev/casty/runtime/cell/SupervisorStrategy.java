package dev.casty.runtime.cell;

import dev.casty.Supervision;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.runtime.cell.Extras.Restart;
import dev.casty.runtime.supervision.Decision;
import dev.casty.runtime.supervision.FailureHistory;

/**
 * What is to be done with an actor that has failed: what its supervision says, but where the failure is not its fault, or a restart would
 * not mend it. For the cell's own thread.
 */
final class SupervisorStrategy {
    /** What has no limit has a pace: a start hook may be what changes the actor. */
    private static final long BLOCKED_JOURNAL_PAUSE_NANOS = 100_000_000;

    private final SupervisedCell cell;
    private final FailureHistory history = new FailureHistory();

    SupervisorStrategy(SupervisedCell cell) {
        this.cell = cell;
    }

    /** What its own strategy says. */
    Decision own(ActorFailure failure) {
        return ifOfUse(
                history.decide(supervision(failure), now(), cell.environment().random()));
    }

    /** What is to be done if its parent decides for a restart. */
    Decision ifRestarted(ActorFailure failure) {
        return ifOfUse(
                history.restart(supervision(failure), now(), cell.environment().random()));
    }

    /** A restart that is to begin now, and counts. */
    Restart restart(ActorFailure failure, long delayNanos) {
        if (isJournalBlocked(failure)) {
            // Or there would be none left when the journal goes on.
            return new Restart(failure, Math.max(delayNanos, BLOCKED_JOURNAL_PAUSE_NANOS), 0);
        } else if (failure.isRetried()) {
            return new Restart(failure, delayNanos, 0);
        }
        return new Restart(failure, delayNanos, history.restarted(supervision(failure), now(), delayNanos));
    }

    private Supervision supervision(ActorFailure failure) {
        var declared = cell.plan().supervision();
        return isJournalBlocked(failure) || failure.isRetried() ? declared.maxRestarts(Integer.MAX_VALUE) : declared;
    }

    private static boolean isJournalBlocked(ActorFailure failure) {
        return failure.cause() instanceof JournalFullException
                || failure.cause() instanceof JournalUnavailableException;
    }

    /** The next instance could not have a state either that can't be read. */
    private Decision ifOfUse(Decision decision) {
        var persistence = cell.persistence();
        return decision instanceof Decision.Restart && persistence != null && persistence.isUnreadable()
                ? new Decision.Stop("its state can't be read, and a restart would not change that")
                : decision;
    }

    private long now() {
        return cell.environment().clock().nanoTime();
    }
}
