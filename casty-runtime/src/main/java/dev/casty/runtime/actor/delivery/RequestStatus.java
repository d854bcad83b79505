package dev.casty.runtime.actor.delivery;

import dev.casty.runtime.actor.telemetry.Descriptions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The answer to an ask with a {@link RequestTag}, if it is not the handler's reply.
 *
 * @param text the reason of a refusal, or the message of the caller's exception
 * @param refusal the exception of a refused call or a skipped number if it is known, marked if it is a declared refusal
 * @param hasAsked whether the handler of a refused or withdrawn call has made a {@code once} request that wasn't refused
 */
public record RequestStatus(
        Kind kind, String text, @Nullable Throwable refusal, boolean hasAsked) {
    /** The ordinals are sent between nodes. */
    public enum Kind {
        /** There is no reply yet, so the caller should ask again. */
        PENDING,
        /** The receiver has refused a call. The refusal of a {@code once} request is the failure of its ask. */
        REFUSED,
        /** There will never be a reply, or it is no longer stored. */
        NO_REPLY,
        /** The id belongs to a different message. */
        CONFLICT
    }

    public static final RequestStatus PENDING = new RequestStatus(Kind.PENDING, "");

    /** There is no reply yet, and the caller gets a {@link CallSignal} when there is one. */
    public static final RequestStatus PROMISED = new RequestStatus(Kind.PENDING, "promised");

    /** The text for a reply that was erased. Journals store it, and callers recognize it, so it must not change. */
    public static final String ERASED = "it was handled, but its reply has been erased";

    private static final int MAX_REASON_LENGTH = 2000;

    public RequestStatus(Kind kind, String text) {
        this(kind, text, null);
    }

    public RequestStatus(Kind kind, String text, @Nullable Throwable refusal) {
        this(kind, text, refusal, false);
    }

    public RequestStatus afterRequest() {
        return new RequestStatus(kind, text, refusal, true);
    }

    /** Returns the status of a call that was refused with this exception. */
    public static RequestStatus refused(Throwable refusal) {
        return new RequestStatus(Kind.REFUSED, reasonOf(refusal), refusal);
    }

    /** Returns the reason that an exception gives for a refusal. */
    public static String reasonOf(Throwable cause) {
        var text = Objects.requireNonNullElse(cause.getMessage(), Descriptions.name(cause));
        return text.length() <= MAX_REASON_LENGTH ? text : text.substring(0, MAX_REASON_LENGTH) + "...";
    }
}
