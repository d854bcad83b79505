package dev.casty.runtime.actor.failure;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.NoReplyException;
import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.runtime.actor.failure.AttemptOutcome.Reason;
import dev.casty.runtime.actor.failure.AttemptOutcome.Rejected;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.ClassifiedFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.saga.GetResult;
import dev.casty.saga.SagaStatus;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between typed outcomes and the texts that stand for them on the wire and in stored states, which have only an
 * exception's class and message. Released nodes recognize these texts, so they must not change. No other class reads them.
 */
public final class OutcomeCodec {
    /** The reason with which a receiver answers a withdrawal that came in time. */
    public static final String WITHDRAWN = "the call was withdrawn";

    /** The reason that a saga stores for a call whose step it has given up. */
    public static final String ABANDONED = "its step has been given up";

    public static final String UNKNOWN_MESSAGE = "does not know the message";

    private static final String WAITING = " and will be repeated";
    private static final String PARKED = " The delivery is parked with the ticket ";
    private static final String MISSING = "there is no actor ";
    private static final String GIVEN_UP = "the sender has given up the delivery ";
    private static final String UNRELEASED_REPLIES = "too many replies that their callers have yet to release";
    private static final String REFUSED = "the actor refused the message: ";

    private static final String REFUSED_WITH = " with a failure: ";
    private static final String REJECTED_CHANGE = "a retry could repeat a change: ";

    /** Part of the only violation that another attempt may not have. */
    public static final String UNCONFIRMED = " can't confirm that a message which it has sent before an ask only reads";

    /** Begins the reason with which a receiver rejects a retry whose id it may have forgotten. */
    public static final String FORGOTTEN_ID = "an earlier attempt may have been handled, and its id may have ";

    /** Follows the name of a saga that has no state. */
    public static final String NOT_STARTED = " has not been started, or has been deleted after its end";

    private static final int MAX_CAUSES = 32;

    private OutcomeCodec() {}

    // ---- rejections

    /** Rejects a delivery that has no permit yet. Without a ticket, it keeps its place in the limit's queue. */
    public static Rejected waiting(String receiver, String limit, @Nullable QueueTicket ticket) {
        var text = ticket == null
                ? " has no permit of the limit " + limit + " yet. The delivery keeps its place" + WAITING
                : " has no room in the queue of the limit " + limit + "." + PARKED + ticket.text();
        return new Rejected(Reason.WAITING, new MailboxFullException(receiver + text), ticket);
    }

    /** Rejects a message for an actor that doesn't exist. The description begins with its path. */
    public static Rejected missing(String description) {
        return new Rejected(Reason.MISSING, new ActorStoppedException(MISSING + description, null), null);
    }

    public static Rejected givenUp(String deliveryId) {
        var cause = new IllegalStateException("its last attempt has failed");
        return new Rejected(Reason.GIVEN_UP, new ActorFailedException(GIVEN_UP + deliveryId, cause), null);
    }

    public static Rejected unreleasedReplies(String receiver, Object call) {
        var text = receiver + " did not handle " + Descriptions.name(call) + ": it already has " + UNRELEASED_REPLIES;
        return new Rejected(Reason.UNRELEASED_REPLIES, new MailboxFullException(text), null);
    }

    public static MailboxFullException shed(String receiver, Object message) {
        return new MailboxFullException(receiver + " did not handle this attempt of " + Descriptions.name(message)
                + ": it is overloaded, so retry later");
    }

    /** Returns the rejection that the failure of a delivery stands for, or else that failure. Only one from a cluster needs this. */
    public static AskFailure decode(AskFailure received) {
        var failure = received.toException();
        boolean isPermanent = received instanceof ClassifiedFailure classified && classified.isPermanent();
        var text = String.valueOf(failure.getMessage());
        int at = failure instanceof MailboxFullException ? text.lastIndexOf(PARKED) : -1;
        var ticket = at < 0 ? null : QueueTicket.parse(text.substring(at + PARKED.length()));
        var reason = switch (failure) {
            case MailboxFullException _ when ticket != null || text.endsWith(WAITING) -> Reason.WAITING;
            case MailboxFullException _ when text.endsWith(UNRELEASED_REPLIES) -> Reason.UNRELEASED_REPLIES;
            case ActorStoppedException _ when text.startsWith(MISSING) -> Reason.MISSING;
            case ActorFailedException _ when text.startsWith(GIVEN_UP) -> Reason.GIVEN_UP;
            default -> !isPermanent && text.contains(UNKNOWN_MESSAGE) ? Reason.UNKNOWN_MESSAGE : null;
        };
        return reason == null ? received : new Rejected(reason, failure, ticket);
    }

    // ---- declared refusals, which are sent as the cause of a failure

    static ActorFailedException encodeRefusal(RuntimeException refusal) {
        return new ActorFailedException(REFUSED + Descriptions.describe(refusal), refusal);
    }

    /** Returns the declared refusal that a failure stands for, or null. */
    public static @Nullable DeclaredRefusal decodeRefusal(Throwable failure) {
        return failure instanceof ActorFailedException
                        && failure.getCause() instanceof RuntimeException refusal
                        && String.valueOf(failure.getMessage()).startsWith(REFUSED)
                ? new DeclaredRefusal(refusal)
                : null;
    }

    /** Returns the message for a failure whose cause has been replaced, so that it is no refusal that can be thrown. */
    public static String withoutRefusalMark(String message) {
        return message.startsWith(REFUSED) ? "the actor refused with " + message.substring(REFUSED.length()) : message;
    }

    // ---- other refusals, and failures that are not the whole story

    /** Returns the message for a refusal that the actor doesn't declare. */
    public static String describeRefusal(String receiver, Object message, Throwable cause) {
        return receiver + " answered " + Descriptions.name(message) + REFUSED_WITH + Descriptions.describe(cause);
    }

    /** Whether the receiver has refused the message. A failure may quote the refusal of another actor after its own text. */
    public static boolean isRefusal(AskException failure) {
        var text = String.valueOf(failure.getMessage());
        int at = text.indexOf(REFUSED_WITH);
        return decodeRefusal(failure) != null || (at >= 0 && text.indexOf(": ") > at);
    }

    /** Work of a failed or refusing handler that no rollback has undone. */
    public enum Trace {
        NONE(""),
        /** It has asked an actor that is not durable, or that has a service. */
        OUTSIDE_ASK(" (after an ask that may have reached a service)"),
        /** It has made a {@code once} request that wasn't refused. */
        ONCE_REQUEST(" (after a once request that no rollback has undone)");

        private final String suffix;

        Trace(String suffix) {
            this.suffix = suffix;
        }
    }

    /** Answers the lookup of a {@code once} request that has left its receiver unchanged, but has led to another. */
    public static final String REJECTED_AFTER_REQUEST = "it was rejected" + Trace.ONCE_REQUEST.suffix;

    public static AskException withTrace(AskException failure, Trace trace) {
        return failure instanceof ActorFailedException && failure.getCause() != null
                ? new ActorFailedException(failure.getMessage() + trace.suffix, failure.getCause())
                : failure;
    }

    public static Trace traceIn(Throwable failure) {
        var text = String.valueOf(failure.getMessage());
        if (text.endsWith(Trace.ONCE_REQUEST.suffix)) {
            return Trace.ONCE_REQUEST;
        }
        return text.endsWith(Trace.OUTSIDE_ASK.suffix) ? Trace.OUTSIDE_ASK : Trace.NONE;
    }

    // ---- changes by read-only messages

    public static ActorFailedException encodeViolation(String violation) {
        return new ActorFailedException(REJECTED_CHANGE + violation, new IllegalStateException(violation));
    }

    /** Returns the violation that a failure stands for, or null. */
    public static @Nullable String decodeViolation(@Nullable Throwable failure) {
        var text = failure == null ? "" : String.valueOf(failure.getMessage());
        if (failure instanceof NoReplyException && text.contains(FORGOTTEN_ID)) {
            return text;
        }
        return failure instanceof ActorFailedException && text.startsWith(REJECTED_CHANGE)
                ? text.substring(REJECTED_CHANGE.length())
                : null;
    }

    /** Whether a handler has failed because of a violation that every further attempt would repeat. */
    public static boolean isRejection(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(each -> String.valueOf(each.getMessage()))
                .anyMatch(text -> text.contains(REJECTED_CHANGE) && !text.contains(UNCONFIRMED));
    }

    /** Whether a violation is a change, rather than a forgotten id or an unconfirmed send. */
    public static boolean isChange(String violation) {
        return !violation.contains(FORGOTTEN_ID) && !violation.contains(UNCONFIRMED);
    }

    // ---- stored reasons

    /** Returns why a saga waits for an operator, or an empty string if it doesn't. */
    public static String operatorReasonIn(String reason) {
        return reason.startsWith(SagaStatus.NEEDS_OPERATOR) ? reason.substring(SagaStatus.NEEDS_OPERATOR.length()) : "";
    }

    public static boolean isWithdrawn(String reason) {
        return reason.endsWith(WITHDRAWN);
    }

    public static boolean isAbandoned(String reason) {
        return reason.equals(ABANDONED);
    }

    /** Whether a call has asked for the result of a saga that has no state, and so may have completed long ago. */
    public static boolean isExpiredResult(Object call, String reason) {
        return call instanceof GetResult && reason.endsWith(NOT_STARTED);
    }
}
