package dev.casty.runtime.cell;

import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.context.EffectMessage;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaRun;
import org.jspecify.annotations.Nullable;

/** Connects a cell whose actor is a saga with the saga's interpreter. For any other actor, these methods do the usual. */
final class CellSagas {
    private CellSagas() {}

    /** Passes the result of a call to its {@code @OnResult} method. Returns false if there is none. */
    static boolean handleResult(Cell cell, CallResult message) throws Throwable {
        boolean isHandled = cell.type()
                .handleResult(
                        cell.instance(),
                        message.receiver(),
                        message.type(),
                        message.call(),
                        message.result(),
                        cell.context());
        if (isHandled && cell.instance() instanceof SagaActor<?> saga) {
            SagaRun.of(saga, cell.context()).answered(message.result());
        }
        return isHandled;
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
