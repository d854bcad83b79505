package dev.casty.tests.guarantees.oracle;

/** A specific way to break one of the numbered delivery guarantees. */
public enum Kind {
    COMMITTED_CHANGE_LOST(1),
    /** A delivery left an actor whose handler was never committed. */
    EFFECT_WITHOUT_COMMIT(1),
    /** A state has changes of a failed handler, or lacks some changes of a committed one. */
    PARTIAL_STATE(1),

    DELIVERY_LOST(2),
    CALL_LOST(2),
    REPLY_LOST(2),
    REMINDER_LOST(2),
    /** A reply or a reminder vanished at an actor that was in a behavior without a handler for it. */
    UNHANDLED_EFFECT_LOST(2),
    /** A delivery to an actor that deleted its state has no outcome, even after the name was spawned again. */
    LOST_AT_DELETED_RECEIVER(2),
    REFUSAL_UNREPORTED(2),
    /** A delivery was both handled and kept as a dead letter. */
    TWO_OUTCOMES(2),
    /** An effect was dead-lettered although its handler was available and never failed. */
    NEEDLESS_DEAD_LETTER(2),
    /** A delivery made no progress on a healthy system until the application accessed the actors. */
    DELIVERY_STALLED(2),
    CANCELED_REMINDER_FIRED(2),
    REMINDER_FIRED_TWICE(2),
    ACTOR_UNRESPONSIVE(2),
    /** A resend was acknowledged, but the message was neither attempted nor dead-lettered again. */
    RESEND_LOST(2),
    /** A drop was acknowledged, but the message is still kept as a dead letter. */
    DROP_IGNORED(2),
    /** A reader whose stream is still open never got a committed event. */
    READER_STALLED(2),
    /** A stream completed before the last event of a deleted actor, or failed although its position was valid. */
    STREAM_ENDS_WRONGLY(2),
    /** Handlers or start hooks run in an endless loop. */
    NEVER_SETTLES(2),
    /** The simulation failed, or an unexpected exception reached the application. */
    RUN_FAILED(2),

    HANDLED_TWICE(3),
    HANDLED_AGAIN_BY_SUCCESSOR(3),
    REPLY_HANDLED_TWICE(3),

    /** A {@code once} request was committed twice. */
    REQUEST_HANDLED_TWICE(3),
    /** A repeated request got another reply than the first, or was taken for a different message. */
    REPLY_CHANGED(3),
    /** A result reached a state that had no such call, or had already handled its result. */
    UNEXPECTED_RESULT(3),
    /** A result contradicts what the receiver did. */
    WRONG_RESULT(2),
    RESULT_LOST(2),

    /** A call was handled after a later message from the same sender. */
    CALL_OVERTAKEN(4),
    OUT_OF_ORDER(4),
    /** A delivery was handled between the unstashing and the handling of an earlier one. */
    UNSTASHED_EFFECT_OVERTAKEN(4),
    /** A reader skipped or repeated an event, or mixed two histories. */
    EVENT_OUT_OF_ORDER(4),
    /** A delivery overtook one that an earlier incarnation of its sender had made. */
    OUT_OF_ORDER_ACROSS_INCARNATIONS(4),

    /** The external system saw an old call after a newer one, and never saw the newer one again. */
    STALE_CALL_WINS(5),
    /** The external system saw an old call after a newer one, and then the newer one again. */
    CALLS_REPLAYED(5),

    STASHED_EFFECT_LOST(6),
    /** An actor deleted its state with a delivery in its stash, and reported no dead letter or had unstashed it. */
    STASH_DROPPED_BY_DELETION(6),
    STASHED_EFFECT_HANDLED_TWICE(6),
    STASH_BLOCKS_CHANNEL(6),

    DELETION_DROPS_DELIVERY(7),
    REMINDER_SURVIVES_DELETION(7),

    DELETED_STATE_RETURNS(8),
    /** A deleted actor was started although no spawn and no message was addressed to it. */
    DELETED_ACTOR_STARTS(8),
    /** An actor that was spawned right after its deletion missed a message, or was reported as stopped. */
    RESPAWN_MISSED(8),

    /** A delivery that was only for an existing actor gave its receiver a state. */
    RECEIVER_CREATED(8),
    DELIVERY_ID_REUSED(9),
    DELIVERY_ID_CHANGED(9),
    POSITION_REUSED(9),
    /** A new delivery of an actor whose state was imported from a backup has no outcome. */
    IMPORTED_SENDER_IGNORED(9),

    /** An actor continued from a state that the storage had lost. */
    LOST_STATE_SURVIVES(10),
    /** A receiver committed a delivery that the storage had lost on the sender's side. */
    TRANSFER_HALF_LOST(10),

    CALL_GIVEN_UP(11),
    /** The external system was called again because the handler of its reply failed. */
    CALL_REPEATED_FOR_REPLY(11),
    EFFECT_EXHAUSTS_RESTARTS(11),
    TOO_FEW_ATTEMPTS(11),
    TOO_MANY_ATTEMPTS(11),
    /** A delivery or a reply whose handler always fails was never dead-lettered. */
    NEVER_DEAD_LETTERED(11),

    FAILING_CALL_NOT_LOGGED(12),
    DEAD_LETTER_NOT_LOGGED(12),

    REMINDER_EARLY(13),
    REMINDER_LATE(13),
    /** A due reminder did not fire on a healthy system until the application accessed the actor. */
    REMINDER_STALLED(13),
    TICKS_MISSED(13),
    START_HOOK_POSTPONES_REMINDER(13),
    TICKS_END_AFTER_CLOCK_JUMP(13),
    REMINDER_STARVES_MAILBOX(13),

    OLD_ARGUMENTS_WIN(14),

    READ_LEAVES_RECORD(15),
    /** The journal has a record of an actor three hours after all actors deleted their state. */
    RECORD_REMAINS(15),
    /** An effect reached another actor than the one that it was created for. */
    MISROUTED(16),
    /** A value in a message, a reply or a state was read differently than it was written. */
    VALUE_CHANGED(16),
    /** A delivery got the number of attempts that another release declares than the one that created it. */
    RETRY_LIMIT_CHANGED(16),
    /** An event, a compensation or another effect without a limit to its attempts was dead-lettered. */
    GIVEN_UP(17),
    /** A deleted actor keeps a large value of a completed effect, such as a reply that its caller has received. */
    LARGE_VALUE_REMAINS(18),
    /** A delivery between two idle actors was delayed on a healthy system. */
    RECEIVER_HELD_UP(19),

    /** A view, the event log or a projection differs from the states. */
    READ_MODEL_DIFFERS(1),

    /** A saga has not ended, or has booked only some of its legs. */
    SAGA_INCOMPLETE(2),

    /** An erased value is still stored, or a later one is missing. */
    ERASURE_INCOMPLETE(21),
    /** The listing of dead letters has a gap, or differs from the stored states. */
    LISTING_DIFFERS(12),
    /** A transaction was committed for some of its participants only, or although it was aborted. */
    TRANSACTION_TORN(23),
    /** The bank's history has no serial order, or its money, names or view are wrong. */
    BANK_INCONSISTENT(23),
    /** A program has another outcome if its refused and aborted messages are never sent. */
    ROLLBACK_LEAVES_TRACE(29),
    /** A program has another outcome if all its messages are plain asks. */
    WAY_IN_MATTERS(29),
    /** A handler that returned a failed stage was committed. */
    FAILED_STAGE_MISHANDLED(29),
    /** A program has another outcome, or another order between two actors, in one process with a journal in memory. */
    DIFFERS_FROM_ONE_PROCESS(30),
    /** A request of a flood has taken effect twice, or although it was shed or withdrawn. */
    OVERLOAD_MISHANDLED(33),

    /** A schedule has repeated, reordered or missed a time, run one that it had to skip, or ended. */
    SCHEDULE_MISHANDLED(39),

    /**
     * A pool has exceeded its size, repeated a job, given an ask no or a wrong outcome, or hidden a retried handler.
     */
    POOL_MISHANDLED(40),

    /** A subscriber's events differ from the committed ones, or its subscription has ended or paused without a reason. */
    SUBSCRIPTION_MISHANDLED(41);

    private final int rule;

    Kind(int rule) {
        this.rule = rule;
    }

    /** Returns the number of the guarantee. */
    public int rule() {
        return rule;
    }
}
