package dev.casty.runtime.cell;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.Repetition;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.cell.HandlerInvoker.Marks;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.RequestMessage;
import dev.casty.runtime.durable.transaction.HeldActor;
import dev.casty.runtime.durable.transaction.HoldRequest;
import dev.casty.spi.ActorType;
import dev.casty.spi.Outcome;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connects a cell with the transaction that holds it. */
final class CellTransaction implements HeldActor {
    private final Cell cell;
    private final Persistence persistence;

    private CellTransaction(Cell cell, Persistence persistence) {
        this.cell = cell;
        this.persistence = persistence;
    }

    /** Serves a transaction, and returns when that has ended. */
    static void hold(Cell cell, Ask ask, HoldRequest request) {
        var persistence = cell.plan().durable() ? cell.persistence() : null;
        if (persistence == null) {
            ask.fail(new IllegalStateException(cell.path() + " must be durable to take part in a transaction"));
            return;
        }
        HandlerInvoker.recordActivity(cell.cold());
        try {
            cell.environment().holds().serve(new CellTransaction(cell, persistence), ask, request);
        } finally {
            cell.takeMarks();
        }
    }

    static Repetition repetitionOf(Cell cell) {
        if (cell.isMarked(Marks.EFFECT)) {
            return cell.element() instanceof RequestMessage request && request.isCall()
                    ? Repetition.CALLED
                    : Repetition.RETRIED;
        }
        return !cell.isMarked(Marks.IN_HOOK) && cell.currentAsk() instanceof DeliveredMessage
                ? Repetition.RETRIED
                : Repetition.NONE;
    }

    static boolean isHeld(Cell cell) {
        var persistence = cell.persistence();
        return persistence != null && persistence.effects().isInTransaction();
    }

    /** See {@link dev.casty.runtime.durable.DeferredEffects#requireNoTransaction}. */
    static void forbid(Cell cell, String action) {
        var persistence = cell.persistence();
        if (persistence != null) {
            persistence.effects().requireNoTransaction(action);
        }
    }

    @Override
    public ActorEndpoint endpoint() {
        return cell;
    }

    @Override
    public ActorType<?, ?> type() {
        return cell.type();
    }

    @Override
    public Persistence persistence() {
        return persistence;
    }

    @Override
    public OpenJournal journal() {
        return Objects.requireNonNull(cell.environment().journal(cell.path()), "journal");
    }

    @Override
    public ActorEffects effects() {
        return CellEffects.of(cell, persistence);
    }

    @Override
    public Object instance() {
        return cell.instance();
    }

    @Override
    public void wakeAt(long wakeMillis) {
        cell.wakeAt(wakeMillis, journal());
    }

    @Override
    public void invoke(RequestAttempt ask, @Nullable RequestMessage request) throws Throwable {
        var counters = cell.environment().listeners().counterTable(Runner.current());
        if (counters != null) {
            HandlerInvoker.count(ask, cell.type(), counters, null);
        }
        CellLimits.warnIfBypassed(cell, ask);
        cell.cold().element = request == null ? ask : request;
        cell.mark(request == null ? 0 : Marks.EFFECT);
        try {
            var outcome = HandlerInvoker.invoke(cell, ask.message(), request == null ? ask : null);
            if (request != null) {
                complete(request, ask, outcome);
            }
        } finally {
            cell.unmark(Marks.EFFECT | Marks.ANSWERED);
        }
    }

    private void complete(RequestMessage request, Ask ask, @Nullable Object outcome) {
        if (outcome == Outcome.UNHANDLED || outcome == Outcome.SILENT && !cell.isMarked(Marks.ANSWERED)) {
            Replier.failWithoutReply(cell, outcome, ask);
        } else {
            request.complete(outcome instanceof Outcome ? null : outcome);
        }
    }

    @Override
    public boolean rollBackInPlace(Throwable cause) {
        if (!cell.rollsBackInPlace(cell.instance())) {
            return false;
        }
        Lifecycle.rollBackInPlace(cell, cause);
        return !cell.isMarked(Marks.STALE);
    }

    @Override
    public void replaceInstance(Throwable cause) {
        var supervisor = Supervisor.of(cell);
        supervisor.markStale(cause);
        supervisor.replaceStaleInstance();
    }

    @Override
    public void fail(Throwable cause) {
        var message = cause instanceof JournalException ? null : cell.current();
        cell.enterHook();
        try {
            Supervisor.of(cell).fail(new ActorFailure(cause, message, false));
        } finally {
            cell.leaveHook();
        }
    }
}
