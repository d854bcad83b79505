package dev.casty.runtime.durable.effects.saga;

import dev.casty.UnhandledMessageException;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.saga.SagaSession.Scope;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaRun;
import dev.casty.spi.SagaStep;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Calls the methods of the user's class, and tells their refusals from their failures. */
record SagaMethods(SagaActor<?> saga, GeneratedContext<?> context, SagaSession session, SagaRun.Refusals refusals) {
    private static final int MAX_REASON_LENGTH = 450;

    /** A call into the user's class. */
    @FunctionalInterface
    interface Body {
        void run() throws Exception;
    }

    /**
     * The outcome of a method that has not failed.
     *
     * @param rollsBack whether the refusal discards the method's changes
     * @param isAbort whether it only counts as a refusal because {@code @Retry(abortOn)} lists it
     */
    record Returned(int calls, @Nullable Throwable refusal, boolean rollsBack, boolean isAbort) {
        /** Returns the end of a sentence about the step, or an empty string. */
        String failure() {
            return refusal == null ? "" : refusedFor(refusal.getMessage());
        }
    }

    static String refusedFor(@Nullable String reason) {
        return "was refused: " + abbreviate(String.valueOf(reason));
    }

    static String abbreviate(String reason) {
        return Descriptions.abbreviate(reason, MAX_REASON_LENGTH);
    }

    /** Makes an attempt of a step or an undo method, which a test may intercept. */
    Returned attempt(Scope scope, SagaStep.Action action, String step, Object trigger, StepTransaction transaction)
            throws Exception {
        var interceptor = saga.sagaInterceptor();
        return call(scope, trigger, () -> {
            session.transaction = transaction;
            if (interceptor != null) {
                interceptor.before(idOf(step), scope != Scope.STEP);
            }
            action.run(idOf(step), trigger);
        });
    }

    /**
     * Passes a message to a {@code @Start} or {@code @Await} method. A {@code StepRefusedException} rolls nothing back,
     * because the method has no undo method, and may have to return what the message has brought. A start that has sent nothing is rolled back, because it may be repeated.
     */
    Returned receive(SagaStep.Action action, String step, Object message) throws Exception {
        var returned = call(Scope.OUTSIDE, message, () -> action.run(idOf(step), message));
        boolean isKept = !step.isEmpty() || session.hasDelivered() || returned.calls() > 0;
        return isKept && returned.refusal() instanceof StepRefusedException ? returned : rolledBackIfRefused(returned);
    }

    /** Passes a result to its {@code @OnResult} method. */
    void handleResult(CallResult message) throws Exception {
        boolean isHandled;
        try {
            isHandled = message.passTo(session.activation.type(), saga, context);
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
        if (!isHandled) {
            throw new UnhandledMessageException(session.activation.path + " has no @OnResult method for " + message);
        }
    }

    Returned call(Scope scope, Object message, Body body) throws Exception {
        var type = session.activation.type();
        var refusal = new AtomicReference<Throwable>();
        refusals.divertTo(refusal::set);
        session.enter(scope);
        try {
            run(body);
            if (refusal.get() != null) {
                logRollback();
            }
            return new Returned(session.leave(), refusal.get(), refusal.get() != null, false);
        } catch (Exception thrown) {
            var e = unwrapJoined(thrown);
            if (e instanceof StepRefusedException && !type.isRefusal(e)) {
                logRollback();
            }
            boolean isRefusal = e instanceof StepRefusedException
                    || type.isRefusal(e)
                    || (session.transaction != null && session.transaction.wasRefusedWith(e));
            if (isRefusal || RetryPolicy.aborts(message, type, e)) {
                return new Returned(session.leave(), e, true, !isRefusal);
            }
            throw thrown;
        } finally {
            session.leave();
            refusals.divertTo(null);
        }
    }

    private void logRollback() {
        session.activation.turn.intents().logRollback();
    }

    /**
     * A refusal is the same whether it comes from {@code ask} or from {@code askAsync} and {@code join}. The failure of any other
     * future stays wrapped, and is retried even if its class is a declared refusal.
     */
    private Exception unwrapJoined(Exception thrown) {
        return thrown instanceof CompletionException
                        && thrown.getCause() instanceof Exception cause
                        && (!session.activation.type().isRefusal(cause) || session.wasAskRefusedWith(cause))
                ? cause
                : thrown;
    }

    /** A rejected change fails the method however it has ended, before the saga acts on that. */
    private void run(Body body) throws Exception {
        try {
            body.run();
            if (session.guard != null) {
                session.guard.finish();
            }
        } finally {
            if (session.activation.turn.early().haveLeftChange()) {
                session.notes.setEarlyChange();
            }
            requireOnlyReads();
        }
    }

    private void requireOnlyReads() {
        var rejection = session.activation.turn.early().awaitReads(false);
        if (rejection != null) {
            throw rejection;
        }
    }

    /** Discards the changes and effects of a method that has refused. The handler must have made no others. */
    Returned rolledBackIfRefused(Returned returned) {
        var refusal = returned.refusal();
        if (refusal == null || !returned.rollsBack()) {
            return returned;
        }
        session.activation.undoHandler(refusal);
        return new Returned(0, refusal, true, returned.isAbort());
    }

    String name() {
        var path = session.activation.path;
        return path.substring(path.lastIndexOf('/') + 1);
    }

    StepId idOf(String step) {
        int run = session.notes.run();
        return new StepId(run > 1 ? name() + "/" + run : name(), step);
    }
}
