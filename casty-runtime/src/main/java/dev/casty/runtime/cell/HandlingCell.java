package dev.casty.runtime.cell;

import dev.casty.ActorFailedException;
import dev.casty.ActorSpec;
import dev.casty.NoReplyException;
import dev.casty.SystemEvent;
import dev.casty.UnhandledMessageException;
import dev.casty.runtime.ask.Ask;
import dev.casty.runtime.ask.DeliveredMessage;
import dev.casty.runtime.ask.FutureAsk;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.effects.EffectMessage;
import dev.casty.runtime.effects.TransientReceiver;
import dev.casty.runtime.host.Wording;
import dev.casty.runtime.mailbox.Envelope;
import dev.casty.runtime.telemetry.ObservedMessage;
import dev.casty.spi.Handlers;
import dev.casty.spi.Outcome;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The layer of a cell that calls the handler of the current behaviour for each message, and answers the asker with what
 * comes of it.
 */
abstract class HandlingCell extends ReplyingCell {
    HandlingCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
    }

    /** Handles what a timer or a watch has put into the mailbox, if it still counts. */
    abstract void deliver(Envelope envelope);

    /** A message has come. */
    abstract void noteMessage();

    @Override
    void handle(Object element) {
        if (instanceIfAny() == null) {
            Dormancy.handle(self(), element);
            return;
        }
        if (!(element instanceof Envelope envelope)) {
            process(element, null, 0);
            return;
        }
        switch (envelope) {
            case DeliveredMessage delivered -> receive(delivered);
            case Ask ask -> process(ask.message(), ask, 0, ask.observed());
            case EffectMessage effect -> handleEffect(effect);
            case ObservedMessage observed -> process(observed.message(), null, 0, observed);
            case Continuation<?, ?> continuation -> runContinuation(continuation);
            default -> deliver(envelope);
        }
    }

    /** Handles what is inside an envelope. */
    final void processInside(Object message, boolean fromTimer, @Nullable ObservedMessage observed) {
        extras().element = observed == null ? message : observed;
        process(message, null, fromTimer ? FROM_TIMER : 0, observed);
    }

    /** Handles a message, and tells of it. What the handler has thrown, or null. */
    private @Nullable Throwable process(
            Object message, @Nullable Ask ask, int origin, @Nullable ObservedMessage observed) {
        if (observed == null) {
            return process(message, ask, origin);
        }
        var running = observed.begun();
        Throwable failure = null;
        try {
            failure = process(message, ask, origin);
            return failure;
        } catch (Throwable e) {
            failure = e;
            throw e;
        } finally {
            observed.ended(running, failure);
        }
    }

    /** What the handler has thrown, or null. */
    private @Nullable Throwable process(Object message, @Nullable Ask ask, int origin) {
        if (origin != 0) {
            mark(origin);
        }
        Persistence persistence = null;
        if (hasExtras()) {
            noteMessage();
            persistence = persistence();
        }
        Throwable thrown = null;
        try {
            if (persistence == null) {
                conclude(message, ask);
            } else {
                persistence.begin();
                var outcome = conclude(message, ask);
                if (isMarked(EFFECT)) {
                    endEffect(persistence, outcome);
                } else {
                    persistence.end(instance());
                }
            }
        } catch (Throwable e) {
            thrown = e;
        }
        int after = takeMarks();
        if (thrown != null || (after & STOPS) != 0) {
            interrupted(thrown, message, ask, after);
        }
        return thrown;
    }

    /** After a message that ends the actor's life, or this part of it. */
    private void interrupted(@Nullable Throwable thrown, Object message, @Nullable Ask ask, int after) {
        try {
            if (thrown != null) {
                handlerFailed(thrown, message, ask, after);
            }
        } finally {
            if ((after & STOPS) != 0) {
                enterHook();
                try {
                    stop();
                } finally {
                    leaveHook();
                }
            }
        }
    }

    /** Lets the actor stop as soon as the handler has ended, which spares it a message to itself. Only where nothing more is to be done for the message. */
    final boolean stopsAfterMessage() {
        if (isMarked(IN_HOOK) || hasExtras() || atHand() instanceof Envelope) {
            return false;
        }
        mark(STOPS);
        return true;
    }

    // ---- what comes of it

    private @Nullable Object conclude(Object message, @Nullable Ask ask) throws Throwable {
        var now = currentHandlers();
        int number = now.numberOf(message);
        var outcome = number < 0 ? Outcome.UNHANDLED : now.handle(receiver(), number, message, context());
        if (outcome == Outcome.ACKNOWLEDGED) {
            if (ask != null && !isMarked(ANSWERED | STASHED)) {
                answer(ask, null);
            }
        } else if (!isMarked(STASHED)) {
            concludeWith(outcome, now, message, ask);
        }
        return outcome;
    }

    private void concludeWith(@Nullable Object outcome, Handlers<?> by, Object message, @Nullable Ask ask) {
        if (outcome == Outcome.UNHANDLED) {
            unhandled(by, message, ask);
        } else if (outcome == Outcome.SILENT) {
            if (ask != null && !isMarked(ANSWERED)) {
                // The exception is made by the asker, its text here: the asker's thread must not look at the actor.
                var text = ReplyErrors.none(this, by, message);
                dismiss(ask, () -> new NoReplyException(text));
            }
        } else if (outcome != Outcome.LATER && ask != null) {
            answer(ask, outcome);
        }
    }

    private void unhandled(Handlers<?> by, Object message, @Nullable Ask ask) {
        publish(new SystemEvent.Unhandled(path(), message));

        if (ask != null) {
            var text = ReplyErrors.unhandled(this, by, message);
            dismiss(ask, () -> new UnhandledMessageException(text, false));
        }
    }

    private void handlerFailed(Throwable thrown, Object message, @Nullable Ask ask, int after) {
        if ((after & (STASHED | EFFECT)) == STASHED) {
            takeFromStash(message, ask, after);
        }
        undo(thrown);
        if (ask != null) {
            var text = path() + " failed while handling " + Wording.name(message) + ": " + Wording.describe(thrown);
            dismiss(ask, () -> new ActorFailedException(text, thrown));
        }
        enterHook();
        try {
            if (element() instanceof EffectMessage effect) {
                effect.failed(thrown);
            }
            fail(new ActorFailure(thrown, message, (after & EFFECT) != 0 || ask instanceof DeliveredMessage));
        } finally {
            leaveHook();
        }
    }

    // ---- deliveries, replies and reminders

    private void receive(DeliveredMessage delivered) {
        delivered.handledBy(type());
        var persistence = plan().durable() ? persistence() : null;
        if (persistence != null) {
            var effect = CellEffects.of(self(), persistence).receive(delivered);
            if (effect != null) {
                handleEffect(effect);
            }
            return;
        }
        var all = extras();
        if (all.transientReceiver == null) {
            all.transientReceiver = new TransientReceiver();
        }
        if (all.transientReceiver.accepts(delivered)) {
            process(delivered.message(), delivered, 0, delivered.observed());
        }
    }

    private void handleEffect(EffectMessage effect) {
        if (effect.begin()) {
            extras().element = effect;
            process(effect.message(), null, EFFECT, effect.observed());
        }
    }

    /** Commits the handler's change together with the fact that the effect is handled. */
    private void endEffect(Persistence persistence, @Nullable Object outcome) {
        var effect = (EffectMessage) Objects.requireNonNull(element(), "element");
        if (outcome == Outcome.UNHANDLED) {
            persistence.state().parts().undo();
            persistence.end(instance());
            effect.failed(
                    new UnhandledMessageException(ReplyErrors.unhandled(this, currentHandlers(), effect.message())));
            return;
        }
        if (!isMarked(STASHED)) {
            effect.complete(outcome instanceof Outcome ? null : outcome);
        }
        persistence.end(instance());
        effect.afterCommit();
    }

    @Override
    void reset() {
        super.reset();
        var all = extrasIfAny();
        if (all != null && all.effects != null) {
            all.effects.restarted();
        }
        if (all != null && all.transientReceiver != null) {
            all.transientReceiver.instanceEnded();
        }
    }

    @Override
    public Optional<String> deliveryId() {
        currentMessage("deliveryId");
        return switch (element()) {
            case EffectMessage effect -> effect.deliveryId();
            case DeliveredMessage delivered -> Optional.of(delivered.delivery().id());
            case null, default -> Optional.empty();
        };
    }

    // ---- going on

    @Override
    public <R, T extends @Nullable Object> void pipeToSelf(
            R self, CompletionStage<T> stage, BiConsumer<R, T> done, BiConsumer<R, Throwable> failed) {
        checkAlive("pipeToSelf");
        Objects.requireNonNull(stage, "stage");
        Objects.requireNonNull(done, "done");
        Objects.requireNonNull(failed, "failed");
        if (mayBeEnded()) {
            extras().continuations++;
        }
        var continuation = new Continuation<R, T>(self(), done, failed);
        if (!(stage instanceof FutureAsk.Reply reply && reply.continueWith(continuation))) {
            stage.whenComplete(continuation::goOn);
        }
    }

    private void runContinuation(Continuation<?, ?> continuation) {
        if (mayBeEnded()) {
            extras().continuations--;
        }
        var observed = continuation.observed();
        var running = observed == null ? null : observed.begun();
        Throwable failure = null;
        enterHook();
        try {
            durably(instance(), continuation::resume);
        } catch (Throwable e) {
            failure = e;
            fail(e, null);
        } finally {
            leaveHook();
            if (observed != null) {
                observed.ended(running, failure);
            }
        }
    }

    /** Whether it has begun something that nobody else could end. What waits in a mailbox goes on to the next one, but not from a child. */
    final boolean hasUnfinishedWork() {
        var all = extrasIfAny();
        return all != null && (all.continuations > 0 || all.owed != null && !all.owed.isEmpty())
                || parent() != null && (hasMessages() || hasUnstashed());
    }
}
