package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.host.TransactionObserver;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.outbox.OutboxSender;
import dev.casty.runtime.durable.effects.outbox.RunningRepairs;
import dev.casty.runtime.durable.parts.SagaNotes;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaActor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a saga that lives as long as its activation, and so outlasts a failed handler. It knows which method is
 * running, and attributes calls and deliveries to it. Confined to the actor's thread.
 */
public final class SagaSession {
    /** The kind of method that is running. */
    enum Scope {
        OUTSIDE,
        STEP,
        UNDO
    }

    final Activation activation;
    final SagaNotes notes;
    final SagaDeadLetters deadLetters;
    final Supplier<OutboxSender> sender;

    /** The step that this activation has started, until its first attempt begins. */
    String unattempted = "";

    /** The step of which this activation has begun an attempt. */
    String attempted = "";

    /** Observes the running attempt of a step, or is null. */
    @Nullable
    StepRequests requests;

    /** Guards the running undo method or one that gets its results, or is null. */
    @Nullable
    UndoGuard guard;

    /** Whether the current step is undone or final, so that the saga relies on its deliveries. */
    boolean reliesOnStep;

    /** Whether the step of the running undo method was committed, and with it the count of its changes. */
    boolean undoesCommittedStep;

    /** Watches the running attempt of a step or an undo method; null between attempts. */
    @Nullable
    StepTransaction transaction;

    private Scope scope = Scope.OUTSIDE;
    private boolean isInMethod;
    private int calls;
    private boolean hasDelivered;
    /** The running method's {@code once} asks. */
    private final List<Ask> asks = new ArrayList<>(0);

    public SagaSession(Activation activation, Supplier<OutboxSender> sender, Supplier<RunningRepairs> repairs) {
        this.activation = activation;
        this.sender = sender;
        notes = new SagaNotes(activation.parts);
        deadLetters = new SagaDeadLetters(activation, repairs);
    }

    public @Nullable TransactionObserver transactionObserver() {
        return transaction;
    }

    void enter(Scope entered) {
        scope = entered;
        isInMethod = true;
        calls = 0;
        hasDelivered = false;
    }

    /** Whether the latest scope has made a delivery that is not a call. */
    boolean hasDelivered() {
        return hasDelivered;
    }

    /** Whether a {@code once} ask of the running method was refused with such an exception. Its caller may get a copy. */
    boolean wasAskRefusedWith(Exception thrown) {
        return asks.stream()
                .map(Ask::failureReason)
                .filter(Objects::nonNull)
                .anyMatch(each -> DeclaredRefusal.forCaller(each.toException()).getClass() == thrown.getClass());
    }

    /** Returns the number of calls that were made in the scope. */
    int leave() {
        scope = Scope.OUTSIDE;
        isInMethod = false;
        transaction = null;
        requests = null;
        guard = null;
        asks.clear();
        return calls;
    }

    /** Adds a delivery to the running handler's change. It is a call unless the timeout is zero. */
    public void deliver(GeneratedRef to, Object message, DeliveryTerms.Kind kind, long timeoutMillis) {
        boolean isDurable = to.actorType().standsFor().durable();
        if (guard != null && isDurable) {
            guard.deliver(to, message, () -> send(to, message, kind, timeoutMillis));
            return;
        }
        boolean mayChange = isDurable && !activation.isEvent(to.actorType(), message);
        if (requests != null && (mayChange || timeoutMillis != 0)) {
            requests.sends(to, timeoutMillis != 0);
        } else if (mayChange && timeoutMillis == 0) {
            noteIfOutside();
        }
        send(to, message, kind, timeoutMillis);
    }

    /** Observes a {@code once} request that is about to be sent. Returns false if it has yet to be stored. */
    public boolean takesRequest(RetryingRequest request, Ask ask) {
        if (isInMethod) {
            asks.add(ask);
        }
        if (requests != null) {
            requests.asks(request, ask.message());
        } else if (guard != null) {
            guard.ask(request, ask);
        } else {
            noteIfOutside();
        }
        changed(scope, request.path());
        return requests != null || ask.isDone();
    }

    /**
     * Counts a change of an actor that the start or an awaited message has called. If the undo methods send it more
     * messages than their steps have, they have reversed that call too.
     */
    void changed(Scope by, String receiver) {
        var unreversed = by == Scope.OUTSIDE || !notes.hasUnreversed() ? List.<String>of() : notes.unreversed();
        if (!unreversed.contains(receiver)) {
            return;
        } else if (by == Scope.STEP) {
            unreversed.add(receiver);
        } else if (undoesCommittedStep) {
            unreversed.remove(receiver);
        }
        notes.setUnreversed(unreversed);
    }

    private void noteIfOutside() {
        if (isInMethod && scope == Scope.OUTSIDE) {
            notes.setOutsideEffect();
        }
    }

    /** See {@link SagaPlan#lacksStepAfter}. */
    boolean lacksStepAfter(String passed) {
        return activation.system.otherReleases().stream()
                .anyMatch(each -> each.addsStepAfter(passed, activation.type()));
    }

    private void send(GeneratedRef to, Object message, DeliveryTerms.Kind kind, long timeoutMillis) {
        boolean isCall = timeoutMillis != 0;
        var terms = !isCall && mustArrive(to, message, kind) ? DeliveryTerms.Kind.COMPENSATION : kind;
        if (guard != null && !to.actorType().standsFor().durable() && guard.isGuess(to)) {
            sender.get().deliverGuess(to, message, terms, timeoutMillis);
        } else {
            sender.get().deliver(to, message, terms, timeoutMillis);
        }
        if (isCall && scope == Scope.OUTSIDE) {
            notes.addOutsideCall(sender.get().calls().latestId(), isInMethod);
        } else if (!isCall) {
            changed(scope, to.path());
        }
        calls += isCall ? 1 : 0;
        hasDelivered |= !isCall;
    }

    /** A step counts as done once it is committed, so its deliveries aren't given up unless their handler asks for that. */
    private boolean mustArrive(GeneratedRef to, Object message, DeliveryTerms.Kind kind) {
        if (scope == Scope.OUTSIDE
                || kind != DeliveryTerms.Kind.ORDINARY
                || activation.isEvent(to.actorType(), message)) {
            return false;
        }
        var retry = RetryPolicy.settingsOf(message, to.actorType());
        return scope != Scope.STEP
                || (reliesOnStep
                        && retry.maxAttempts().isEmpty()
                        && retry.timeLimit().isEmpty()
                        && retry.abortOn().isEmpty());
    }

    /** Whether a method with a role in the saga is running, as opposed to an ordinary handler or hook. */
    boolean isInMethod() {
        return isInMethod;
    }

    /** Removes the texts of failures, and lets an erasure follow the messages that the saga has stored for later steps. */
    public void erase() {
        if (activation.host.instance() instanceof SagaActor<?> saga && saga.sagaProgress() != null) {
            var progress = saga.sagaProgress();
            progress.early().forEach((step, early) -> notes.setEarly(step, early.encodedMessage()));
            saga.sagaProgress(SagaLedger.erased(progress));
        }
        var ledger = notes.ledger();
        if (ledger != null) {
            notes.setLedger(SagaLedger.erased(ledger));
        }
        notes.erase();
    }

    /** Called within the deleting handler's change. */
    public void deleted() {
        var progress = activation.host.instance() instanceof SagaActor<?> saga ? saga.sagaProgress() : null;
        if (progress != null) {
            progress.early().values().forEach(each -> deadLetters.keep(each, "the saga was deleted before its step"));
            new StepRequests(activation, progress.status().step()).clear();
        }
        notes.clear();
        activation.system.waitingSagas().remove(activation.path);
        activation.system.waitingSagas().settle(activation.path);
    }
}
