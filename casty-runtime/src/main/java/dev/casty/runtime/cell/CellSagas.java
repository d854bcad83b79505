package dev.casty.runtime.cell;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.RequestMessage;
import dev.casty.runtime.durable.effects.context.EffectMessage;
import dev.casty.runtime.durable.effects.saga.SagaInterpreter;
import dev.casty.runtime.durable.effects.saga.SagaInterpreter.Sender;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaRun;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connects a cell whose actor is a saga with the saga's interpreter. For any other actor, these methods do the usual. */
final class CellSagas {
    private CellSagas() {}

    static <R extends @Nullable Object> SagaInterpreter<R> interpreter(
            Cell cell, SagaActor<R> saga, GeneratedContext<?> context, SagaRun.Refusals refusals) {
        var effects = CellEffects.of(cell, Objects.requireNonNull(cell.persistence(), "persistence"));
        return new SagaInterpreter<>(saga, context, cell, refusals, effects.saga(), senderOf(cell));
    }

    private static Sender senderOf(Cell cell) {
        return switch (cell.element()) {
            case RequestMessage request -> request.isCall() ? Sender.WAITS : Sender.ONCE;
            case EffectMessage effect -> Sender.DELIVERS;
            case Ask ask -> Sender.WAITS;
            case null, default -> Sender.SENDS;
        };
    }

    /** Whether a message is the trigger of a step or an undo method that would do nothing. */
    static boolean isObsolete(Cell cell, Object message) {
        return cell.instanceIfAny() instanceof SagaActor<?> saga
                && interpreter(cell, saga, cell.context(), receiver -> {}).isObsolete(message);
    }

    /** Keeps an ordinary handler from deleting a saga together with what it owes, and records the run that ends. */
    static void beforeDeletion(Cell cell) {
        if (cell.instanceIfAny() instanceof SagaActor<?> saga) {
            interpreter(cell, saga, cell.context(), receiver -> {}).beforeDeletion();
        }
    }

    /** Passes the result of a call to its {@code @OnResult} method. Returns false if there is none. */
    static boolean handleResult(Cell cell, CallResult message) throws Throwable {
        if (cell.instance() instanceof SagaActor<?> saga) {
            SagaRun.of(saga, cell.context()).answered(message.result());
            return true;
        }
        return callResultMethod(cell, message);
    }

    static boolean callResultMethod(Cell cell, CallResult message) throws Throwable {
        return cell.type()
                .handleResult(
                        cell.instance(),
                        message.receiver(),
                        message.type(),
                        message.call(),
                        message.result(),
                        cell.context());
    }

    /** A saga stays in the trace of its start, also after a wait or a crash. */
    static @Nullable ObservedMessage observedOf(Cell cell, EffectMessage effect) {
        var observed = effect.observed();
        var progress =
                observed != null && cell.instanceIfAny() instanceof SagaActor<?> saga ? saga.sagaProgress() : null;
        return observed == null || progress == null
                ? observed
                : observed.inTrace(progress.origin().trace());
    }
}
