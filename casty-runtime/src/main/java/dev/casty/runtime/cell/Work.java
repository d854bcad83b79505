package dev.casty.runtime.cell;

import static dev.casty.runtime.cell.Work.Treatment.CARRY;
import static dev.casty.runtime.cell.Work.Treatment.END;
import static dev.casty.runtime.cell.Work.Treatment.PIN;
import static dev.casty.runtime.cell.Work.Treatment.REPORT;
import static dev.casty.runtime.cell.Work.Treatment.WAIT;

import java.util.List;

/** The kinds of unfinished work that an actor can have, and what becomes of each at each {@link Departure}. */
@SuppressWarnings("ImmutableEnumChecker") // the list is immutable
enum Work {
    // The columns are IDLE, EVICTION, MOVE, HANDOVER and SHUTDOWN.
    MESSAGE(WAIT, WAIT, CARRY, CARRY, WAIT),
    /** Only a top-level actor has a successor to forward its messages to. */
    MESSAGE_OF_CHILD(WAIT, WAIT, WAIT, CARRY, WAIT),
    STASHED(WAIT, PIN, CARRY, CARRY, REPORT),
    /** See {@link StashedAsks}. */
    STASHED_ASK(WAIT, PIN, WAIT, CARRY, REPORT),
    /** A {@code pipeToSelf}, or the stage that a {@code once} request or a call has returned. */
    CALLBACK(WAIT, WAIT, WAIT, WAIT, REPORT),
    /** An ask whose reply is deferred. */
    OWED_REPLY(WAIT, WAIT, WAIT, CARRY, REPORT),
    /** The {@code ReplyTo} of a {@code once} request or a call, which only a callback has. */
    UNSTORED_REPLY_TO(REPORT, PIN, REPORT, CARRY, REPORT),
    /** Such a {@code ReplyTo} that may be in the state, and also in a callback. */
    REPLY_TO(CARRY, CARRY, CARRY, CARRY, CARRY),
    /** A delivery, a call or a retry in progress that no stored wake time covers. */
    EFFECT(WAIT, WAIT, CARRY, CARRY, CARRY),
    TIMER(WAIT, PIN, REPORT, CARRY, END),
    /** A watch by the actor, or of it. */
    WATCH(WAIT, PIN, REPORT, CARRY, END),
    CHILD(WAIT, PIN, END, CARRY, END);

    /** The way in which a departure treats one kind of work. */
    enum Treatment {
        /** It waits for the work, within its own time limit. */
        WAIT,
        /** Like {@link #WAIT}, for work that may last indefinitely, so that the memory budget stops counting on the actor. */
        PIN,
        /** The work continues, because it is stored, forwarded, or stays in memory. */
        CARRY,
        /** The work is lost, which causes a warning, a dead letter or a failed ask. */
        REPORT,
        /** The work ends with the actor, whose start hook begins it again. */
        END
    }

    private final List<Treatment> treatments;

    Work(Treatment idle, Treatment eviction, Treatment move, Treatment handover, Treatment shutdown) {
        treatments = List.of(idle, eviction, move, handover, shutdown);
    }

    @SuppressWarnings("EnumOrdinal") // the columns have the order of the departures
    Treatment at(Departure departure) {
        return treatments.get(departure.ordinal());
    }
}
