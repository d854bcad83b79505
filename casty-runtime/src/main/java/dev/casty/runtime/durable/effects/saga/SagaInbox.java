package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.parts.SagaNotes;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.saga.StepRefusedException;
import dev.casty.spi.SagaProgress;
import java.util.Arrays;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Takes each message for a saga to one outcome. It is handled now, stored for a later step, or refused. If no sender
 * waits for that refusal, the message becomes a dead letter.
 */
record SagaInbox(SagaSession session, SagaDriver<?> driver, SagaMethods methods, Way way) {
    /** The cause of the dead letters that a start takes back. It is stored. */
    private static final String BEFORE_START = "it has arrived before the saga's start";

    // ---- before the start

    NoSuchElementException notStarted() {
        return new NoSuchElementException(methods.name() + OutcomeCodec.NOT_STARTED);
    }

    /** Refuses a request in such a way that it can be repeated after the start. */
    void refuseForNow() {
        if (way == Way.ONCE) {
            throw notStarted(); // a refusal would be stored, and repeated
        }
        methods.context().refuse(notStarted());
    }

    void holdUntilStart(Object message) {
        if (way.isAnswered()) {
            refuseForNow();
            return;
        }
        session.deadLetters.keep(message, BEFORE_START + ", and is handled if that follows within its retention time");
        session.activation.turn.intents().recordsRefusal();
    }

    /** Has the messages handled that were waiting for the start, unless they may be late ones for an earlier run. */
    void started() {
        if (session.notes.run() > 0) {
            return;
        }
        var activation = session.activation;
        for (var dead : session.deadLetters.find(BEFORE_START)) {
            if (session.deadLetters.isRecent(dead)) {
                try {
                    driver.trigger(dead.entry().message().decode(activation.type(), activation.surroundings()));
                    session.deadLetters.dropAfterCommit(dead);
                } catch (RuntimeException undecodable) {
                    // It stays a dead letter.
                }
            }
        }
    }

    // ---- awaited messages

    /** Returns whether the message was accepted. */
    boolean offer(String step, Object message) throws Exception {
        var state = driver.state();
        var stored = driver.progress().early().get(step);
        if (!mayReach(step)) {
            boolean isRepetition =
                    session.notes.isReceived(step, encode(message).encodedMessage());
            return reject(message, "no longer waits at the step " + step, isRepetition);
        } else if (stored != null) {
            boolean isRepetition =
                    Arrays.equals(stored.encodedMessage(), encode(message).encodedMessage());
            return reject(message, "already has a message for the step " + step, isRepetition);
        } else if (!state.step().equals(step) || state.stage() == Stage.DECIDING) {
            driver.setEarly(step, encode(message));
            return true;
        }
        var refusal = receive(message);
        if (refusal != null) {
            refuseOrKeep(message, refusal);
        }
        return refusal == null;
    }

    /** A pending cancellation is dropped if a final step succeeds. */
    private boolean mayReach(String step) {
        var state = driver.state();
        return state.phase() == Phase.RUNNING
                && !(state.stage() == Stage.CALLING && state.step().equals(step))
                && (state.reason().isEmpty() || driver.machine().isAtFinalStep())
                && driver.plan.indexOf(step) >= driver.machine().position();
    }

    private boolean reject(Object message, String problem, boolean isRepetition) {
        var refusal = new IllegalStateException(methods.name() + " " + problem);
        if (isRepetition) {
            methods.context().refuse(refusal);
        } else {
            refuseOrKeep(message, refusal);
        }
        return false;
    }

    /** Refuses a message of the application. If no sender learns of that, the message is kept. */
    void refuseOrKeep(Object message, Throwable refusal) {
        if (way.isAnswered()) {
            methods.context().refuse(refusal);
        } else {
            session.deadLetters.keep(message, "the saga has refused it: " + Descriptions.describe(refusal));
            session.activation.turn.intents().recordsRefusal();
        }
    }

    /** Handles the message that is stored for the current step. Returns whether that has ended the step. */
    boolean receiveStored() throws Exception {
        var step = driver.state().step();
        var early = driver.progress().early().get(step);
        if (early == null) {
            return false;
        }
        var activation = session.activation;
        var refusal = receive(new StoredMessage(early.type(), early.signature(), early.encodedMessage())
                .decode(activation.type(), activation.surroundings()));
        if (refusal != null) {
            forget(step);
            session.deadLetters.keep(early, "the step " + step + " has refused it: " + Descriptions.describe(refusal));
        }
        return refusal == null;
    }

    /** Returns the refusal of the message, unless it has ended the current step. */
    private @Nullable Throwable receive(Object message) throws Exception {
        var step = driver.machine().current();
        var returned = methods.receive(step.action(), step.name(), message);
        var refusal = returned.refusal();
        if (refusal instanceof StepRefusedException) {
            driver.results.refusedWith(refusal);
        } else if (refusal != null) {
            return refusal;
        }
        forget(step.name());
        session.notes.setReceived(step.name(), encode(message).encodedMessage());
        if (refusal == null && returned.calls() > 0) {
            methods.context().cancelReminder(SagaNotes.REMINDER);
            driver.interrupt(driver.machine().receivedWithCalls());
        } else {
            driver.interrupt(driver.machine().received(returned.failure()));
        }
        return null;
    }

    private void forget(String step) {
        if (driver.progress().early().containsKey(step)) {
            driver.setEarly(step, null);
            session.notes.setEarly(step, null);
        }
    }

    private SagaProgress.Early encode(Object message) {
        var stored = session.activation.encode(message, session.activation.type());
        return new SagaProgress.Early(stored.type(), stored.signature(), stored.bytes());
    }
}
