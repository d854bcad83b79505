package dev.casty.runtime.actor.delivery;

/**
 * Marks an ask whose reply the receiver stores and repeats: a {@code once} request, or an attempt of a call. Such an
 * ask is answered with the handler's reply or with a {@link RequestStatus}.
 *
 * @param name the id or the source. A call is identified by its {@link DeliveryPosition}, and this is the caller's
 *     address in Base64, or {@link #POLLING_CALLER}. It is empty in a withdrawal and in an inquiry that polls
 * @param number the position in the source, or the milliseconds left until a call's deadline. For an id, it is the
 *     caller's timeout in milliseconds if an earlier attempt may have been handled, its negation if this attempt may be
 *     shed, and otherwise 0
 */
public record RequestTag(Kind kind, String name, long number) {
    /** The ordinals are sent between nodes. */
    public enum Kind {
        /** A {@code once(id)} request. */
        ID,
        /** A {@code once(source, number)} request. */
        SOURCE,
        CALL,
        /** Takes the place of a call in its channel, so that no late copy of the call is handled. */
        WITHDRAWAL,
        /** Asks for the reply to a call that was delivered earlier. It never reaches a handler. */
        INQUIRY,
        /** A call whose reply the receiver keeps until the caller releases it. */
        CALL_WITHOUT_DEADLINE
    }

    /** The name of a caller that releases its replies, but can't be notified of a deferred one. */
    public static final String POLLING_CALLER = "-";

    public static final RequestTag WITHDRAWAL = new RequestTag(Kind.WITHDRAWAL, "", 0);

    /** The inquiry that the receiver holds for a while if the reply is pending. One with a name is answered at once. */
    public static final RequestTag INQUIRY = new RequestTag(Kind.INQUIRY, "", 0);

    /** Returns the position in the source, or 0 for any other kind. */
    public long sourceNumber() {
        return kind == Kind.SOURCE ? number : 0;
    }

    /** Whether the name in a call's tag is an address. */
    public static boolean isAddress(String caller) {
        return !caller.isEmpty() && !caller.equals(POLLING_CALLER);
    }
}
