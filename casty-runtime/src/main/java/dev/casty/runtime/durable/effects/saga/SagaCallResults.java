package dev.casty.runtime.durable.effects.saga;

import dev.casty.Result;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.durable.effects.outbox.CallEvidence;
import dev.casty.runtime.durable.effects.outbox.CallPeer;
import dev.casty.runtime.durable.effects.saga.SagaMachine.Next;
import dev.casty.runtime.durable.effects.saga.SagaMethods.Returned;
import dev.casty.runtime.durable.effects.saga.SagaSession.Scope;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.runtime.durable.parts.AskNotes.Kind;
import dev.casty.runtime.durable.parts.CallTable.Call;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.saga.SagaStatus;
import dev.casty.spi.GeneratedRef;
import java.util.Objects;

/** Passes the results of a saga's calls to their {@code @OnResult} methods, and reports them to the {@link SagaMachine}. */
record SagaCallResults(SagaSession session, SagaDriver<?> driver, SagaMethods methods, SagaSteps steps) {
    /** A refusal by the method fails the step but is not rolled back, because the undo method may need what it has recorded. */
    void handle(CallResult message) throws Exception {
        var call = Objects.requireNonNull(session.activation.parts.calls().get(message.id()), "call");
        if (session.notes.isOutsideCall(message.id()) || driver.state().stage() != Stage.CALLING) {
            handleOutside(message, call);
            return;
        }
        var scope = steps.scope();
        var returned = invoke(scope, message);
        var verdict = verdictOf(message);
        var requests = steps.newRequests();
        if (verdict != Verdict.DONE) {
            keepEvidence(message, call, returned, requests);
        }
        if (session.notes.hasUnreversed()
                && (verdict == Verdict.DONE || (verdict == Verdict.UNKNOWN && scope == Scope.STEP))) {
            session.changed(scope, receiverOf(call).path());
        }
        steps.notePlainSends();
        steps.recordRefusal(returned.refusal() != null ? returned.refusal() : message.refusal());
        session.notes.callEnded(message.id());
        driver.machine()
                .answered(
                        verdict,
                        returned.refusal() != null ? returned.failure() : failureOf(message, call),
                        returned.calls());
        steps.endIfDone(requests);
    }

    /** If the guard of an undo stops the method, that fails the undo like a refusal. */
    private Returned invoke(Scope scope, CallResult message) throws Exception {
        var guard = session.guard;
        try {
            return methods.call(scope, message, () -> methods.handleResult(message));
        } catch (Exception e) {
            if (guard == null || guard.obstacle().isEmpty()) {
                throw e;
            }
            return methods.rolledBackIfRefused(new Returned(0, e, true, false));
        }
    }

    /** Stores what an undo method or an operator's retry needs to know about a call that is not known to be done. */
    private void keepEvidence(CallResult message, Call call, Returned returned, StepRequests requests) {
        var receiver = receiverOf(call);
        var state = driver.state();
        var evidence = new CallEvidence(session.activation);
        if (verdictOf(message) == Verdict.NOTHING) {
            boolean mayHaveUsedService = evidence.mayHaveUsedService(call, receiver.actorType(), message.call());
            if (state.work().isUndo() || state.isPastPoint() || driver.machine().isAtFinalStep()) {
                session.notes.addRefusedCall(call);
            } else if (state.work().calls() + returned.calls() > 1
                    || state.work().effect() != SagaState.Effect.NONE
                    || !requests.isEmpty()) {
                requests.callEnded(receiver.path(), Kind.CALL_NOT_DONE);
                if (mayHaveUsedService) {
                    requests.callEnded(receiver.path(), Kind.FAILED_OUTSIDE);
                }
            }
            if (mayHaveUsedService) {
                driver.reports.receiverMayHaveUsedService(receiver.path());
            }
            boolean isTrusted = call.reply().state() == StoredReply.State.REFUSED
                    && driver.machine().current().trustsRefusal();
            if (evidence.hasAsked(call) && !isTrusted) {
                driver.reports.receiverHasAsked(receiver.path());
            }
        } else if (OutcomeCodec.isExpiredResult(message.call(), call.reply().reason())) {
            session.notes.setExpiredResult(true);
        } else if (!state.work().isUndo()) {
            if (evidence.hasAsked(call) || !receiver.actorType().standsFor().durable()) {
                boolean isOnlyRequest = state.work().calls() + returned.calls() == 1
                        && requests.receivers().isEmpty();
                requests.callEnded(
                        receiver.path(),
                        isOnlyRequest || evidence.hasAsked(call) ? Kind.UNMATCHED_CALL : Kind.EXTERNAL_CALL_IN_DOUBT);
            }
        }
    }

    /** Handles the result of a call that belongs to no step. It counts if the start or an awaited message has led to it. */
    private void handleOutside(CallResult message, Call call) throws Exception {
        boolean isOutside = session.notes.isOutsideCall(message.id());
        boolean isDecisive = session.notes.removeOutsideCall(message.id());
        var refusal = isDecisive
                ? methods.call(Scope.OUTSIDE, message, () -> methods.handleResult(message))
                        .refusal()
                : null;
        if (!isDecisive) {
            methods.handleResult(message);
        }
        if (isOutside && verdictOf(message) != Verdict.NOTHING) {
            noteOutsideEffect(call, isDecisive);
        } else if (isOutside && new CallEvidence(session.activation).hasAsked(call)) {
            driver.reports.receiverHasAsked(receiverOf(call).path());
        }
        session.notes.callEnded(message.id());
        var failure = refusal != null
                ? SagaMethods.refusedFor(refusal.getMessage())
                : isDecisive ? failureOf(message, call) : "";
        var state = driver.state();
        boolean isStarting = isDecisive
                && state.stage() == Stage.DECIDING
                && state.completed().isEmpty();
        if (!failure.isEmpty() && (isStarting || state.stage() == Stage.CALLING)) {
            steps.recordRefusal(refusal != null ? refusal : message.refusal());
        }
        if (isStarting) {
            driver.perform(failure.isEmpty() ? Next.DECIDE : driver.machine().startFailed(failure), false);
        } else if (state.stage() == Stage.CALLING) {
            if (!failure.isEmpty()) {
                driver.machine().outsideCallFailed(failure);
            }
            steps.endIfDone(steps.newRequests());
        }
    }

    private void noteOutsideEffect(Call call, boolean isDecisive) {
        if (isDecisive) {
            var unreversed = session.notes.unreversed();
            unreversed.add(receiverOf(call).path());
            session.notes.setUnreversed(unreversed);
        } else {
            session.notes.setOutsideEffect();
        }
        if (driver.status().hasEnded()) {
            driver.reports.sagaEnded(driver.status().phase() == SagaStatus.Phase.UNDONE);
        }
    }

    private GeneratedRef receiverOf(Call call) {
        return CallPeer.refAt(call.receiver(), session.activation);
    }

    /** The result that the saga's own method sees already is the verdict. */
    private static Verdict verdictOf(CallResult message) {
        return switch (message.result()) {
            case Result.Done<?> _ -> Verdict.DONE;
            case Result.Refused<?> _ -> Verdict.NOTHING;
            case Result.Unknown<?> _ -> Verdict.UNKNOWN;
        };
    }

    private static String failureOf(CallResult message, Call call) {
        if (call.reply().state() == StoredReply.State.REFUSED) {
            return SagaMethods.refusedFor(call.reply().reason());
        }
        return switch (verdictOf(message)) {
            case DONE -> "";
            case NOTHING -> "has a call that was withdrawn";
            case UNKNOWN -> "has a call with an unknown result";
        };
    }
}
