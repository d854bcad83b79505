package dev.casty.runtime.durable.effects.saga;

import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.codec.Packer;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.durable.parts.Fingerprint;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import dev.casty.spi.ActorCell;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaProgress;
import dev.casty.spi.SagaRun;
import dev.casty.spi.SagaStep;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a saga's steps for one message. */
public final class SagaInterpreter<R extends @Nullable Object> implements SagaRun<R> {
    private static final Logger LOG = LoggerFactory.getLogger(SagaInterpreter.class);

    /** Plain asks leave no sign when they time out, so only the latest ones are kept. */
    private static final int MAX_PLAIN_WAITERS = 100;

    private final SagaActor<R> saga;
    private final GeneratedContext<?> context;
    private final ActorCell cell;
    private final Refusals refusals;
    private final ActorType<?, ?> type;
    private final SagaPosition<R> position;

    public SagaInterpreter(SagaActor<R> saga, GeneratedContext<?> context, ActorCell cell, Refusals refusals) {
        this.cell = cell;
        this.refusals = refusals;
        this.saga = saga;
        this.context = context;
        type = GeneratedRef.of(context.self()).actorType();
        position = new SagaPosition<>(saga, context, cell);
    }

    // ---- messages from outside

    @Override
    public @Nullable SagaStatus start(Object message, SagaStep.Action action) throws Exception {
        var print = Fingerprint.of(message, type.codecs(), type.messages().indexOf(message.getClass()), this::encode);
        var known = saga.sagaProgress();
        if (known != null) {
            return print.differsFrom(new Fingerprint(
                            "", known.origin().signature(), known.origin().hash()))
                    ? refuse(new IllegalStateException(name() + " has already been started with a different message"))
                    : known.status();
        }
        var refusal = invoke(action, "", message);
        if (refusal != null) {
            return refuse(refusal);
        }
        saga.sagaProgress(new SagaProgress(
                new SagaStatus(Phase.RUNNING, "", List.of(), "", context.clock().instant()),
                null,
                Map.of(),
                new SagaProgress.Origin(
                        print.fingerprint().signature(), print.fingerprint().content(), cell.traceHeaders())));
        position.proceedFrom(0);
        return position.status();
    }

    @Override
    public @Nullable SagaStatus offer(String step, Object message) throws Exception {
        var status = status();
        if (status == null) {
            return null;
        }
        if (status.phase() != Phase.RUNNING
                || !status.reason().isEmpty()
                || position.indexOf(step) < position.indexOf(status.step())) {
            return refuse(new IllegalStateException(name() + " no longer waits at the step " + step));
        } else if (position.progress().early().containsKey(step)) {
            return refuse(new IllegalStateException(name() + " already has a message for the step " + step));
        } else if (!status.step().equals(step)) {
            int number = type.messages().indexOf(message.getClass());
            var codecs = type.codecs();
            var early = new SagaProgress.Early(
                    codecs.stableName(number),
                    codecs.signature(number),
                    encode(out -> codecs.message(number).write(out, message)));
            saga.sagaProgress(position.progress().withEarly(step, early));
            return status;
        }
        var refusal = receive(message);
        return refusal == null ? position.status() : refuse(refusal);
    }

    @Override
    public @Nullable SagaStatus status() {
        return saga.sagaProgress() == null ? refuse(notStarted()) : position.status();
    }

    @Override
    public void result(ReplyTo<R> waiter) throws Exception {
        var waiters = saga.sagaWaiters();
        if (saga.sagaProgress() == null) {
            waiter.fail(notStarted());
        } else if (position.status().hasEnded()) {
            position.reply(waiter);
        } else {
            waiters.add(waiter);
            var plain = waiters.stream()
                    .filter(each -> !(each instanceof StoredReplyTo))
                    .toList();
            if (plain.size() > MAX_PLAIN_WAITERS) {
                waiters.remove(plain.getFirst());
            }
        }
    }

    @Override
    public @Nullable SagaStatus cancel(String reason, boolean givesUpStep) throws Exception {
        var status = status();
        if (status == null || status.phase() != Phase.RUNNING) {
            return status != null && status.phase() == Phase.COMPLETED
                    ? refuse(new IllegalStateException(name() + " is already completed"))
                    : status;
        }
        var irreversible = position.pointOfNoReturn();
        if (irreversible.isPresent() && !givesUpStep) {
            return refuse(new IllegalStateException(name() + " can no longer be canceled, because its completed step "
                    + irreversible.get().name() + " has no undo method"));
        }
        position.cancel(reason);
        boolean isWaiting = position.current().kind() != SagaStep.Kind.STEP;
        if (isWaiting || givesUpStep && position.progress().calls() == null) {
            position.finish(!isWaiting, "was given up");
        }
        return position.status();
    }

    @Override
    public @Nullable SagaStatus resume() throws Exception {
        var status = status();
        if (status == null || status.hasEnded()) {
            return status;
        }
        var trigger = status.phase() == Phase.UNDOING
                ? position.current().undoTrigger()
                : position.current().trigger();
        if (position.progress().calls() != null) {
            // A result that an operator has dropped is unknown.
            if (context.openCalls() == 0) {
                record(true, "lost the result of a call");
            }
        } else if (trigger != null) {
            position.trigger(trigger);
        } else if (status.phase() == Phase.UNDOING) {
            position.finishUndo();
        } else {
            receiveEarly();
        }
        return position.status();
    }

    // ---- the saga's own messages

    @Override
    public void run(String step, Object trigger) throws Exception {
        if (position.isAt(Phase.RUNNING, step) && position.progress().calls() == null) {
            var refusal = invoke(intercepted(position.current().action(), false), step, trigger);
            record(
                    refusal == null && context.openCalls() == 0,
                    refusal == null ? "" : "was refused: " + refusal.getMessage());
        }
    }

    @Override
    public void undo(String step, Object trigger) throws Exception {
        if (position.isAt(Phase.UNDOING, step) && position.progress().calls() == null) {
            var refusal =
                    invoke(intercepted(Objects.requireNonNull(position.current().undo(), "undo"), true), step, trigger);
            if (refusal != null) {
                throw new IllegalStateException("the undo method of " + step + " must not refuse", refusal);
            }
            record(true, "");
        }
    }

    @Override
    public void timeout(String step) throws Exception {
        if (step.isEmpty()) {
            context.deleteState();
        } else if (position.isAt(Phase.RUNNING, step) && !receiveEarly()) {
            var kind = position.current().kind();
            var calls = position.progress().calls();
            if (calls == null) {
                position.finish(kind != SagaStep.Kind.AWAIT, kind == SagaStep.Kind.SLEEP ? "" : "timed out");
            } else if (!position.isFinal(position.current())) {
                // The calls of a final step can't be undone, so only their results decide.
                record(false, "timed out");
            }
        }
    }

    @Override
    public void answered(Result<?> result) throws Exception {
        var progress = saga.sagaProgress();
        if (progress == null || progress.calls() == null) {
            return;
        }
        var failure = switch (result) {
            case Result.Done<?> done -> "";
            case Result.Refused<?>(var reason) -> "was refused: " + reason;
            case Result.Unknown<?> unknown -> "has a call with an unknown result";
        };
        if (!failure.isEmpty() && progress.status().phase() == Phase.UNDOING) {
            throw new IllegalStateException("undoing " + progress.status().step() + " " + failure
                    + ". Correct that by hand, drop this result and resume " + name());
        }
        record(!(result instanceof Result.Refused), failure);
    }

    /** Adds an outcome to the current step, which ends unless it has open calls. */
    private void record(boolean hasEffect, String failure) throws Exception {
        var before = Objects.requireNonNullElse(position.progress().calls(), new SagaProgress.Calls(false, ""));
        var calls = new SagaProgress.Calls(
                before.hasEffect() || hasEffect, before.failure().isEmpty() ? failure : before.failure());
        if (context.openCalls() > 0) {
            saga.sagaProgress(position.progress().withCalls(calls));
        } else if (position.status().phase() == Phase.UNDOING) {
            position.finishUndo();
        } else {
            position.finish(calls.hasEffect(), calls.failure());
        }
    }

    // ---- calling the user's methods

    /** Returns whether a stored message has ended the current step. */
    private boolean receiveEarly() throws Exception {
        var step = position.status().step();
        var early = position.progress().early().get(step);
        if (early == null) {
            return false;
        }
        saga.sagaProgress(position.progress().withEarly(step, null));
        var refusal = receive(new StoredMessage(early.type(), early.signature(), early.encodedMessage())
                .decode(type, cell.surroundings()));
        if (refusal != null) {
            LOG.warn(
                    "{} refused the message that it had stored for the step {}, and keeps waiting",
                    name(),
                    step,
                    refusal);
        }
        return refusal == null;
    }

    /** Returns the refusal of the message, unless it has ended the current step. */
    private @Nullable Throwable receive(Object message) throws Exception {
        var refusal = invoke(position.current().action(), position.status().step(), message);
        if (refusal instanceof StepRefusedException) {
            position.fail(position.status().step() + " was refused: " + refusal.getMessage());
        } else if (refusal != null) {
            return refusal;
        }
        position.finish(refusal == null, "");
        return null;
    }

    private SagaStep.Action intercepted(SagaStep.Action action, boolean isUndo) {
        var interceptor = saga.sagaInterceptor();
        return interceptor == null
                ? action
                : (id, message) -> {
                    interceptor.before(id, isUndo);
                    action.run(id, message);
                };
    }

    /** Returns the method's refusal, or null. Any other exception fails the handler. */
    private @Nullable Throwable invoke(SagaStep.Action action, String step, Object message) throws Exception {
        var refusal = new AtomicReference<Throwable>();
        refusals.divertTo(refusal::set);
        try {
            action.run(new StepId(name(), step), message);
            return refusal.get();
        } catch (Exception e) {
            if (e instanceof StepRefusedException || RetryPolicy.aborts(message, type, e)) {
                return e;
            }
            throw e;
        } finally {
            refusals.divertTo(null);
        }
    }

    private @Nullable SagaStatus refuse(Throwable cause) {
        context.refuse(cause);
        return null;
    }

    private NoSuchElementException notStarted() {
        return new NoSuchElementException(name() + " has not been started, or has been deleted after its end");
    }

    private String name() {
        var path = context.self().path();
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private byte[] encode(Consumer<Packer> writer) {
        var out = new Packer(Unpooled.buffer(), cell.surroundings());
        writer.accept(out);
        return ByteBufUtil.getBytes(out.buffer());
    }
}
