package dev.casty.runtime.actor.work;

import static dev.casty.runtime.actor.work.Work.Treatment.GO;
import static dev.casty.runtime.actor.work.Work.Treatment.PIN;
import static dev.casty.runtime.actor.work.Work.Treatment.WAIT;

import java.util.List;

/** The kinds of unfinished work that an actor can have, and whether each {@link Departure} waits for them. */
@SuppressWarnings("ImmutableEnumChecker") // the list is immutable
public enum Work {
    // The columns are IDLE, EVICTION, MOVE, HANDOVER and SHUTDOWN.
    MESSAGE(WAIT, WAIT, GO, GO, WAIT),
    /** Only a top-level actor has a successor to forward its messages to. */
    MESSAGE_OF_CHILD(WAIT, WAIT, WAIT, GO, WAIT),
    STASHED(WAIT, PIN, GO, GO, GO),
    /** A stashed ask during the grace period of a node that is leaving. */
    STASHED_ASK(WAIT, PIN, WAIT, GO, GO),
    /** A {@code pipeToSelf}, or the stage that a {@code once} request or a call has returned. */
    CALLBACK(WAIT, WAIT, WAIT, WAIT, GO),
    /** An ask whose reply is deferred. */
    OWED_REPLY(WAIT, WAIT, WAIT, GO, GO),
    /** The {@code ReplyTo} of a {@code once} request or a call, which only a callback has. */
    UNSTORED_REPLY_TO(GO, PIN, GO, GO, GO),
    /** Such a {@code ReplyTo} that may be in the state, and also in a callback. */
    REPLY_TO(GO, GO, GO, GO, GO),
    /** A delivery, a call or a retry in progress that no stored wake time covers. */
    EFFECT(WAIT, WAIT, GO, GO, GO),
    TIMER(WAIT, PIN, GO, GO, GO),
    /** A watch by the actor, or of it. */
    WATCH(WAIT, PIN, GO, GO, GO),
    CHILD(WAIT, PIN, GO, GO, GO);

    /** The way in which a departure treats one kind of work. */
    public enum Treatment {
        /** It waits for the work, within its own time limit. */
        WAIT,
        /** Like {@link #WAIT}, for work that may last indefinitely, so that the memory budget stops counting on the actor. */
        PIN,
        /** It goes ahead; {@code docs/decisions/turns.md} says what becomes of the work. */
        GO
    }

    private final List<Treatment> treatments;

    Work(Treatment idle, Treatment eviction, Treatment move, Treatment handover, Treatment shutdown) {
        treatments = List.of(idle, eviction, move, handover, shutdown);
    }

    @SuppressWarnings("EnumOrdinal") // the columns have the order of the departures
    public Treatment at(Departure departure) {
        return treatments.get(departure.ordinal());
    }
}
