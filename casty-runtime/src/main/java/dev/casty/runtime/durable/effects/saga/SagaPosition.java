package dev.casty.runtime.durable.effects.saga;

import dev.casty.ReplyTo;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.saga.Resume;
import dev.casty.saga.SagaFailedException;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.spi.ActorCell;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaProgress;
import dev.casty.spi.SagaStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Moves a saga from step to step, forward and backward, as part of one handler's change. */
final class SagaPosition<R extends @Nullable Object> {
    private static final String REMINDER = "casty.saga";
    private static final String CANCELED = "canceled: ";
    private static final int MAX_REASON_LENGTH = 500;

    private final SagaActor<R> saga;
    private final GeneratedContext<?> context;
    private final ActorCell cell;
    private final List<SagaStep> steps;

    SagaPosition(SagaActor<R> saga, GeneratedContext<?> context, ActorCell cell) {
        this.cell = cell;
        this.saga = saga;
        this.context = context;
        steps = saga.sagaSteps(context);
    }

    SagaProgress progress() {
        return Objects.requireNonNull(saga.sagaProgress(), "progress");
    }

    SagaStatus status() {
        return progress().status();
    }

    boolean isAt(Phase phase, String step) {
        return saga.sagaProgress() != null
                && status().phase() == phase
                && status().step().equals(step);
    }

    SagaStep current() {
        return step(status().step());
    }

    SagaStep step(String name) {
        return steps.get(indexOf(name));
    }

    /** An unknown step fails the handler, which is retried until a release that has the step runs it. */
    int indexOf(String name) {
        return IntStream.range(0, steps.size())
                .filter(at -> steps.get(at).name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        context.self().path() + " can't continue, because this release has no step " + name));
    }

    /** Begins the first step from this index on that is not skipped, or ends the saga. */
    void proceedFrom(int index) throws Exception {
        if (!status().reason().isEmpty()) {
            undoNext();
            return;
        }
        for (var step : steps.subList(index, steps.size())) {
            if (step.condition().call()) {
                begin(step);
                return;
            }
        }
        end(Phase.COMPLETED);
    }

    private void begin(SagaStep step) throws Exception {
        moveTo(Phase.RUNNING, step.name());
        switch (step.timeout().call()) {
            case Duration delay ->
                cell.remind(
                        REMINDER,
                        delay.isNegative() ? Duration.ZERO : delay,
                        Duration.ZERO,
                        saga.sagaTimeout(step.name()));
            case Instant time -> cell.remind(REMINDER, time, Duration.ZERO, saga.sagaTimeout(step.name()));
            case null, default -> {
                if (step.kind() == SagaStep.Kind.SLEEP) {
                    throw new IllegalStateException("the @Sleep method " + step.name() + " must not return null");
                }
            }
        }
        if (step.trigger() != null) {
            trigger(step.trigger());
        } else if (progress().early().containsKey(step.name())) {
            trigger(new Resume());
        }
    }

    /** A delivery is sent only after the commit, and this kind is never given up. */
    void trigger(Object message) {
        GeneratedRef.of(context.compensate(context.self())).tellUntyped(message);
    }

    /**
     * Ends the current step.
     *
     * @param hasEffect whether the step may have taken effect, and must therefore be undone with the saga
     * @param failure empty if the step has succeeded
     */
    void finish(boolean hasEffect, String failure) throws Exception {
        var step = current();
        if (hasEffect) {
            setCompleted(Stream.concat(status().completed().stream(), Stream.of(step.name()))
                    .toList());
        }
        if (!failure.isEmpty() && !step.isOptional()) {
            fail(step.name() + " " + failure);
        } else if (failure.isEmpty() && status().reason().startsWith(CANCELED) && isFinal(step)) {
            var now = status();
            set(new SagaStatus(now.phase(), now.step(), now.completed(), "", now.since())); // the request came too late
        }
        proceedFrom(indexOf(step.name()) + 1);
    }

    /** Requests that the saga be undone when the current step has ended. */
    void cancel(String reason) {
        fail(CANCELED + reason);
    }

    /** Returns the first completed step after which the saga can't be canceled. */
    Optional<SagaStep> pointOfNoReturn() {
        return status().completed().stream()
                .map(this::step)
                .filter(this::isFinal)
                .findFirst();
    }

    /** Whether undoing the saga would reverse earlier steps but leave this one, such as the credit after a debit. */
    boolean isFinal(SagaStep step) {
        return step.kind() == SagaStep.Kind.STEP
                && step.undo() == null
                && !step.isOptional()
                && status().completed().stream()
                        .takeWhile(each -> !each.equals(step.name()))
                        .anyMatch(each -> step(each).undo() != null);
    }

    /** Records the first reason to undo the saga, which takes effect when the current step has ended. */
    void fail(String reason) {
        var now = status();
        if (now.reason().isEmpty()) {
            set(new SagaStatus(
                    now.phase(),
                    now.step(),
                    now.completed(),
                    Descriptions.abbreviate(reason, MAX_REASON_LENGTH),
                    now.since()));
        }
    }

    /** Ends the undo method of the latest completed step. */
    void finishUndo() throws Exception {
        dropLastCompleted();
        undoNext();
    }

    private void undoNext() throws Exception {
        while (!status().completed().isEmpty()) {
            var step = step(status().completed().getLast());
            if (step.undoTrigger() != null) {
                moveTo(Phase.UNDOING, step.name());
                trigger(step.undoTrigger());
                return;
            }
            dropLastCompleted();
        }
        end(Phase.UNDONE);
    }

    private void dropLastCompleted() {
        setCompleted(status().completed().subList(0, status().completed().size() - 1));
    }

    private void end(Phase outcome) throws Exception {
        moveTo(outcome, "");
        saga.sagaProgress(new SagaProgress(status(), null, Map.of(), progress().origin()));
        cell.remind(
                REMINDER,
                GeneratedRef.of(context.self()).actorType().requestRetention(),
                Duration.ZERO,
                saga.sagaTimeout(""));
        for (var each : saga.sagaWaiters()) {
            reply(each);
        }
        saga.sagaWaiters().clear();
    }

    void reply(ReplyTo<R> waiter) throws Exception {
        if (status().phase() == Phase.COMPLETED) {
            waiter.send(saga.sagaResult());
        } else {
            waiter.fail(new SagaFailedException(status().reason()));
        }
    }

    private void moveTo(Phase phase, String step) {
        context.cancelReminder(REMINDER);
        saga.sagaProgress(progress().withCalls(null));
        set(new SagaStatus(
                phase,
                step,
                status().completed(),
                status().reason(),
                context.clock().instant()));
    }

    private void setCompleted(List<String> completed) {
        var now = status();
        set(new SagaStatus(now.phase(), now.step(), completed, now.reason(), now.since()));
    }

    private void set(SagaStatus next) {
        saga.sagaProgress(progress().with(next));
    }
}
