package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.host.TransactionObserver;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.runtime.durable.effects.saga.SagaState.Work;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import dev.casty.spi.Outcome;
import dev.casty.spi.SagaStep;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Watches the transactions of one attempt of a step or an undo method, in whichever class or language they are written.
 * It admits only those whose outcome the saga can find out by repeating the attempt.
 */
final class StepTransaction implements TransactionObserver {
    /** Exceeds any retention time. */
    private static final long LONG_AGO_MILLIS = Long.MAX_VALUE / 4;

    private final Activation activation;
    private final SagaDriver<?> driver;
    private final SagaStep step;
    private final StepId stepId;
    private final Work work;
    private final boolean isPastPoint;

    /** When the step or its undo began. */
    private final Instant since;

    private String id = "";
    private @Nullable Outcome outcome;
    private @Nullable RuntimeException refusal;

    StepTransaction(Activation activation, SagaDriver<?> driver, StepId stepId) {
        this.activation = activation;
        this.driver = driver;
        this.stepId = stepId;
        step = driver.machine().current();
        work = driver.state().work();
        isPastPoint = driver.state().isPastPoint();
        since = driver.status().since();
    }

    /** Returns null if the attempt has not started a transaction. */
    @Nullable
    Outcome outcome() {
        return outcome;
    }

    /** Whether a step has let its transaction's refusal pass, which every further attempt would get too. */
    boolean wasRefusedWith(Exception thrown) {
        return !work.isUndo() && thrown.equals(refusal);
    }

    @Override
    public long beforeTransaction(String requestId) {
        if (work.isUndo()) {
            checkUndo(requestId);
        } else {
            checkStep(requestId);
            driver.beginTransaction();
        }
        id = requestId;
        if (!work.isUndo() && work.effect() == Effect.TRANSACTION_COMMITTED) {
            return LONG_AGO_MILLIS;
        }
        return work.effect() == Effect.NONE ? 0 : Math.max(1, activation.wallMillis() - since.toEpochMilli());
    }

    private void checkStep(String requestId) {
        if (!requestId.contains(stepId.toString())) {
            throw rejection("the step " + step.name() + " may be repeated. Give it a StepId parameter, and use"
                    + " once(id.toString())");
        } else if (outcome == Outcome.COMMITTED
                || outcome == Outcome.REFUSED
                || (!id.isEmpty() && !id.equals(requestId))) {
            throw rejection("the step " + step.name() + " has already run another one, and can only be undone as a"
                    + " whole. Use one step for each transaction");
        }
    }

    private void checkUndo(String requestId) {
        if (!requestId.contains(stepId.toString())) {
            throw rejection("the undo method of " + step.name() + " may be repeated. Give it a StepId parameter, and"
                    + " use once(id.forUndo().toString())");
        } else if (work.effect() == Effect.UNCERTAIN || work.effect() == Effect.TRANSACTION_IN_DOUBT) {
            throw rejection("it undoes the step " + step.name() + ", which may not have taken effect. Check that,"
                    + " reverse the step by hand if it has, and then skip it");
        } else if (work.effect() == Effect.COMMITTED_WITHOUT_TRANSACTION) {
            throw rejection("it undoes the step " + step.name()
                    + ", which has caught the failure of its own transaction. Skip it, and let the undo method"
                    + " check whether there is anything to reverse");
        }
    }

    private IllegalStateException rejection(String reason) {
        return new IllegalStateException("a transaction of " + activation.path + " was not run, because " + reason);
    }

    @Override
    public long generation() {
        return activation.persistence.ownership().generation();
    }

    @Override
    public boolean isRefusal(RuntimeException thrown) {
        return !work.isUndo()
                && (thrown instanceof StepRefusedException || activation.type().isRefusal(thrown));
    }

    /** Past the point of no return, an operator retries the step once the reason for its refusal is gone. */
    @Override
    public boolean keepsRefusals() {
        return !work.isUndo() && !isPastPoint;
    }

    @Override
    public void afterTransaction(Outcome latest, @Nullable RuntimeException thrown) {
        boolean addsNothing =
                outcome == Outcome.COMMITTED || (outcome == Outcome.IN_DOUBT && latest == Outcome.ABORTED);
        if (!addsNothing) {
            outcome = latest;
            refusal = latest == Outcome.REFUSED ? thrown : null;
        }
    }
}
