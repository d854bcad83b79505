package dev.casty.runtime.actor.send;

import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.AskEnvironment;
import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.actor.event.Hazard;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.actor.turn.Services;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.saga.GetResult;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rule that a message may only read if it leaves a repeatable turn before its commit and has no id. Senders mark such
 * messages, receivers pass the mark on, and the turn waits for the durable ones; see {@code docs/decisions/defaults.md}.
 */
public final class ReadOnlyRule {
    private static final String REJECTED = "has a handler that Casty has rejected";
    private static final String UNIQUE_ID = "once(id), with an id that no other request to that receiver has";
    private static final Hazard REPEATED_CHANGE = new Hazard(
            "In that handler, use ctx.deliverTo(...) or ctx.call(...) if its actor is durable, or else " + UNIQUE_ID);
    private static final Hazard FORGOTTEN_ATTEMPT =
            new Hazard("Check that actor, and make the handler's actor durable");
    private static final Hazard RELAYED_REQUEST =
            new Hazard("Make the request in that handler itself, or use ctx.call(...)");

    private ReadOnlyRule() {}

    // ---- senders

    /** Returns a new attempt of the actor's running handler. */
    public static RepeatableTurn attemptOf(Receiver actor) {
        var message = Descriptions.name(Objects.requireNonNull(actor.current(), "message"));
        return new RepeatableTurn(actor.actorType().actorClass().getName(), message, actor.path());
    }

    /** Returns the element to send in place of a message, or of an ask that blocks no actor. */
    static Object beforeSend(AskEnvironment system, ActorEndpoint receiver, Object element) {
        if (!OriginMark.isInUse() || !(Runner.currentTask() instanceof SendingActor sender)) {
            return passOn(system, OriginMark.ofCallback(), receiver, element);
        }
        // The sends of a non-durable actor leave at once, and it has no commit that could wait for them.
        return sender.input().way().isRetried() && sender.isHolding()
                ? element
                : mark(sender, receiver, element, false);
    }

    /** Like {@link #beforeSend}, for an element that was held until its handler blocked. */
    static Object beforeEarlyRelease(ActorEndpoint receiver, Object element) {
        if (!(Runner.currentTask() instanceof SendingActor sender
                && sender.input().way().isRetried())) {
            return element;
        } else if (!(element instanceof Ask)) {
            turnOf(sender).sentEarly();
        }
        return mark(sender, receiver, element, true);
    }

    /** Returns the mark for the start hook of a child that starts before its parent's handler can no longer be repeated, or null. */
    public static @Nullable OriginMark markForChild(SendingActor parent) {
        if (parent.input().way().isRetried()) {
            return new OriginMark(turnOf(parent), false, 0);
        }
        var mark = parent.receivedMark();
        return mark == null ? null : new OriginMark(mark.turn(), false, mark.hops());
    }

    private static RepeatableTurn turnOf(SendingActor sender) {
        return Objects.requireNonNullElseGet(sender.repeatableTurn(), () -> attemptOf(sender));
    }

    /** Whether a held message is for its own sender, which can't handle it before the commit anyway. */
    static boolean awaitsCommit(ActorEndpoint receiver) {
        return Runner.currentTask() instanceof SendingActor sender
                && sender.input().way().isRetried()
                && sender.path().equals(receiver.path());
    }

    /** Sends a handler's ask, and blocks until the reply arrives. */
    public static @Nullable Object ask(SendingActor sender, BlockingAsk ask) {
        mark(sender, ask.asked(), ask, true);

        try {
            ask.asked().deliver(ask);
            return ask.await();
        } catch (MailboxFullException e) {
            ask.fail(() -> e); // so that the turn doesn't wait for it
            throw e;
        } finally {
            afterAsk(sender, ask.origin());
        }
    }

    private static Object mark(SendingActor sender, ActorEndpoint receiver, Object element, boolean isAwaited) {
        if (receiver instanceof RetryingRequest) {
            ReadOnlyUndo.beforeChange(sender, receiver.path());
        }
        if (!sender.input().way().isRetried()) {
            return passOn(sender.environment(), sender.receivedMark(), receiver, element);
        }
        if (receiver instanceof RetryingRequest request) {
            sender.beforeRequest(request, (Ask) element);
        } else if (element instanceof Ask && (!receiver.isDurable() || Services.areProvidedTo(receiver))) {
            sender.input().askedOutside();
        }
        var origin = new OriginMark(turnOf(sender), isAwaited, 0);
        return passOn(sender.environment(), origin, receiver, element);
    }

    /** The mark of a {@code once} request stays with its caller, and only concerns the callbacks of its future. */
    private static Object passOn(
            AskEnvironment system, @Nullable OriginMark origin, ActorEndpoint receiver, Object element) {
        var mark = origin == null || isExempt(element) ? null : origin.passedOn();
        if (mark == null) {
            return element;
        } else if (element instanceof Ask ask) {
            if (receiver instanceof RetryingRequest && mark.hops() > 1) {
                reportRelayedRequest(system, mark);
            }
            ask.mark(
                    mark.isFrom(receiver.path()) ? new OriginMark(mark.turn(), false, mark.hops()) : mark,
                    system.clock());
            return ask;
        }
        return mark.isEnforced() && receiver.isDurable() && !mark.isFrom(receiver.path())
                ? new AwaitedSend(element, receiver, system, mark)
                : ObservedMessage.marked(element, receiver, mark, system.clock());
    }

    /** A saga stores the callers that wait for its result, but they only read. */
    private static boolean isExempt(Object element) {
        var message = element instanceof Envelope envelope ? envelope.message() : element;
        return message instanceof RuntimeRequest || message instanceof GetResult;
    }

    /** Fails a handler before it goes on to its external work. Without turns, each ask stands for itself. */
    private static void afterAsk(SendingActor sender, @Nullable OriginMark mark) {
        if (mark == null || !mark.isStrict() || !sender.input().way().isRetried()) {
            return;
        }
        boolean hasTurns = sender.repeatableTurn() != null;
        var failure = awaitReads(sender, mark.turn(), !hasTurns);
        if (failure != null) {
            if (sender.input() instanceof Ask delivery) {
                delivery.fail(sender.failureFor(failure));
            }
            throw failure;
        }
    }

    /**
     * Blocks until the durable receivers have handled a turn's read-only messages.
     *
     * @param succeeds whether the turn is about to be committed
     * @return the exception with which the turn has to fail, or null
     */
    public static @Nullable AskException awaitReads(SendingActor actor, RepeatableTurn turn, boolean succeeds) {
        var violation = awaitViolation(actor, turn, succeeds);
        if (violation == null) {
            return null;
        }
        var fix = OutcomeCodec.isChange(violation) ? fixFor(actor, turn) : "Check the receiver";
        actor.environment().eventBus().hazards().report(turn.actorClass(), new Hazard(REJECTED, fix), () -> violation);
        return OutcomeCodec.encodeViolation(violation + ". " + fix);
    }

    /** Like {@link #awaitReads}, but returns the turn's violation without reporting it. */
    static @Nullable String awaitViolation(SendingActor actor, RepeatableTurn turn, boolean succeeds) {
        var system = actor.environment();
        do {
            var answers = new BlockingAsk(turn, actor, system, system.askTimeout());
            try {
                if (turn.whenAnswered(() -> answers.complete(null))) {
                    answers.await();
                }
            } catch (AskException _) {
                turn.reject(AwaitedSend.unconfirmed(turn));
            }
        } while (succeeds && turn.violation() == null && !turn.tryToSucceed());
        return turn.violation();
    }

    private static String fixFor(SendingActor actor, RepeatableTurn turn) {
        var name = actor.actorType().name();
        if (!actor.isDurable()) {
            return "To make the change, have " + name + " use " + UNIQUE_ID
                    + ", such as ctx.deliveryId() with a suffix for each request";
        }
        var fix =
                "To make the change, have " + name + " use ctx.deliverTo(...), or ctx.call(...) if it needs the reply";
        return turn.hasSentEarly()
                ? fix + ". A plain send may change its receiver if it follows the handler's last ask or transaction"
                : fix;
    }

    /** Reports a {@code once} request without a known age, if a crash may have hidden an attempt whose id has expired since. */
    public static void reportIfForgotten(SendingActor sender, ActorEndpoint receiver, long ageMillis) {
        var type = receiver.knownType();
        if (ageMillis == 0
                && type != null
                && sender.input() instanceof DeliveredMessage call
                && call.delivery().lostMillis() >= type.requestRetention().toMillis()) {
            // It isn't rejected, because the lost attempt may never have got this far.
            Supplier<String> occurrence =
                    () -> attemptOf(sender) + " may repeat a once request of an attempt before a crash, whose id "
                            + receiver.path() + " has forgotten";
            sender.environment()
                    .eventBus()
                    .hazards()
                    .report(sender.actorType().actorClass(), FORGOTTEN_ATTEMPT, occurrence);
        }
    }

    // ---- receivers

    /** Returns the mark of the actor's current message if that may only read, and otherwise null. */
    public static @Nullable OriginMark restrictionOf(SendingActor actor) {
        return actor.input().way().isRetried() ? null : actor.receivedMark();
    }

    /**
     * Rejects or reports a change by a read-only message. Returns the exception with which it is rolled back, or null if it stays.
     *
     * @param advice empty, or a further sentence for the developer
     */
    public static @Nullable AskException changed(
            SendingActor receiver, OriginMark mark, String changed, String advice) {
        var occurrence = mark.turn() + " may be repeated, and changes " + changed + " before its own commit"
                + (advice.isEmpty() ? "" : ". " + advice);
        if (mark.isStrict() && mark.turn().reject(occurrence)) {
            return OutcomeCodec.encodeViolation(occurrence); // the turn reports it, because it knows which fix applies
        }
        mark.turn().leftChange();
        receiver.environment().eventBus().hazards().report(mark.turn().actorClass(), REPEATED_CHANGE, () -> occurrence);
        return null;
    }

    /** Throws if the handler of a read-only message must not commit its transaction. */
    public static void beforeTransactionCommits(boolean hasId) {
        if (!(Runner.currentTask() instanceof SendingActor actor)) {
            return;
        }
        ReadOnlyUndo.beforeChange(actor, "actors in a transaction");
        var mark = restrictionOf(actor);
        if (mark != null && hasId) {
            reportRelayedRequest(actor.environment(), mark);
        } else if (mark != null && changed(actor, mark, "actors in a transaction of " + actor.path(), "") != null) {
            throw new IllegalStateException("the transaction was aborted, because " + mark.turn() + " may repeat it");
        }
    }

    // ---- where the rule can't be enforced

    /** Reports a request with an id that the repeatable turn can't store, because its handler doesn't make it. */
    private static void reportRelayedRequest(AskEnvironment system, OriginMark mark) {
        if (mark.isStrict()) {
            Supplier<String> occurrence = () -> "another actor or a callback makes a once request for " + mark.turn()
                    + ", which can neither look it up nor keep a late retry from repeating it";
            system.eventBus().hazards().report(mark.turn().actorClass(), RELAYED_REQUEST, occurrence);
        }
    }
}
