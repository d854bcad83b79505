package dev.casty.tests.guarantees.trace;

import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Remedy;
import java.util.List;
import java.util.Set;

/** A fact that was observed during a run. */
public sealed interface Observation {
    /** When it happened. */
    Moment at();

    /** A unique number, which grows with time. */
    default int id() {
        return at().id();
    }

    /**
     * A handler created an effect, or the application sent a request. This does not mean that it was committed.
     *
     * @param origin the id of the creating {@link Attempt} or {@link Transaction}, or 0 for a request
     */
    record Effect(Moment at, int origin, String sender, String receiver, Command.WithBody command)
            implements Observation {
        public boolean isRequest() {
            return origin == 0;
        }

        public boolean isCall() {
            return command instanceof Command.Call;
        }

        /** Whether this is a {@code ctx.call}, which also counts as a delivery. */
        public boolean isInvocation() {
            return command instanceof Command.Invoke;
        }

        public boolean isReminder() {
            return command instanceof Command.Remind;
        }

        /** Whether this is an event for a follower, or a compensation. */
        public boolean isNeverGivenUp() {
            return command instanceof Command.Deliver deliver && deliver.terms().isNeverGivenUp()
                    || command instanceof Command.Call call && call.style().isNeverGivenUp();
        }

        /** Whether this is a delivery that must not create its receiver. */
        public boolean isForExisting() {
            return command instanceof Command.Deliver deliver && deliver.terms() == Command.Terms.IF_EXISTS;
        }

        /** Whether this is a {@code ctx.call} that waits for its reply indefinitely. */
        public boolean isInvocationWithoutDeadline() {
            return command instanceof Command.Invoke invoke && invoke.millis() == 0;
        }

        /** Whether this is a plain message, a timer, a callback or a notice. */
        public boolean isInMemory() {
            return command instanceof Command.InMemory;
        }

        /** Whether this is a delivery to a durable actor. */
        public boolean isDelivery() {
            return !isRequest() && !isCall() && !isReminder() && !isInMemory();
        }

        /** Returns the durable actor that runs the body. For a call, that is the recipient of the reply. */
        public String handler() {
            return isCall() ? sender : receiver;
        }
    }

    /** The release that created a delivery declares this many attempts for it, instead of the default. */
    record Limited(Moment at, int effect, int attempts) implements Observation {}

    /** A respawned actor has had the time to handle its message. Its deletion was acknowledged at the given moment. */
    record Respawned(Moment at, Moment deleted) implements Observation {}

    /** How a handler ended. */
    enum Result {
        HANDLED,
        STASHED,
        REFUSED,
        FAILED
    }

    /**
     * A handler of a durable actor ran to its end. This does not mean that it was committed.
     *
     * <p>Each handler stores its id in the actor's state, so the attempts of an incarnation form a tree, and a state
     * identifies the path of attempts that led to it.
     *
     * @param at when the handler began
     * @param parent the id that the handler found in the state, or 0 if the state was empty
     * @param effect the id of the effect that the message belongs to, or 0 in the start hook
     * @param deliveryId the delivery id that the handler saw, or an empty string
     */
    record Attempt(
            Moment at, String actor, int parent, int effect, List<Command> commands, Result result, String deliveryId)
            implements Observation {
        public boolean changesState() {
            return result == Result.HANDLED || result == Result.STASHED;
        }

        public boolean deletes() {
            return result == Result.HANDLED && commands.contains(new Command.Delete());
        }
    }

    /** The external system received a call from a non-durable actor, whose later instances have higher numbers. */
    record Called(Moment at, String actor, int instance, int effect, String deliveryId, boolean succeeded)
            implements Observation {}

    /** The value that belongs to an effect was created, or was found in a message, a reply or a state. */
    record Carried(Moment at, int effect, long amount, int length, int hash) implements Observation {}

    /** A reply or a plain message of a handler arrived, which proves that the handler was committed. */
    record Released(Moment at, int attempt) implements Observation {}

    /** The application or a parent spawned an actor, whether or not it was running. */
    record Spawned(Moment at, String actor) implements Observation {}

    /** The start hook of an actor ran and found the state that the given attempt left, or none if that is 0. */
    record Started(Moment at, String actor, int head) implements Observation {}

    /** A dead letter was reported. The effect is 0 if the report names only the class of the message. */
    record DeadLetter(Moment at, String receiver, int effect) implements Observation {
        /** Whether this is only the reply to an attempt that its sender has withdrawn, which doesn't end the effect. */
        public boolean isLateReply() {
            return receiver.equals("asker");
        }
    }

    /**
     * The result handler of a call ran. This does not mean that it was committed.
     *
     * @param reply the id of the attempt that the reply names, or 0 unless the call is done
     * @param wasOpen whether the caller's state listed the call as waiting for its result
     */
    record Resolved(Moment at, int effect, int reply, boolean isRefused, boolean wasOpen) implements Observation {}

    /** An actor replied with the calls that are waiting for their results. */
    record OpenCalls(Moment at, String actor, List<Integer> effects) implements Observation {}

    /** A {@code once} request was answered with the id of an attempt, or with 0 for a conflict. */
    record Answered(Moment at, int effect, int reply) implements Observation {}

    /**
     * The application got an answer to a request.
     *
     * @param failure the class of the exception, or an empty string
     */
    record Replied(Moment at, int effect, String failure) implements Observation {}

    /** The message of a step is about to be sent. */
    record StepBegan(Moment at, Action.Step step) implements Observation {}

    /** Requests were made in one transaction, which may have been meant to abort. */
    record Grouped(Moment at, List<Integer> requests, boolean aborts) implements Observation {}

    /**
     * An operator listed the dead letters of all actors.
     *
     * @param gaps the reasons why the listing may be incomplete
     */
    record Listed(Moment at, List<String> deadLetters, List<String> gaps) implements Observation {}

    /** A request was sent with an id. */
    record Identified(Moment at, int effect) implements Observation {}

    /** A database transaction began. If it stays open, its messages may interleave with those of others. */
    record Transaction(Moment at, boolean staysOpen) implements Observation {}

    record TransactionCommitted(Moment at, int transaction) implements Observation {}

    /**
     * An operator requested a repair. This does not mean that it took effect.
     *
     * @param target a delivery id, the name of a reminder, or an empty string for the actor itself
     */
    record RepairRequested(Moment at, Remedy remedy, String actor, String target) implements Observation {}

    /** A repair was acknowledged. */
    record Repaired(Moment at, RepairRequested request) implements Observation {}

    /** Supervision stopped an actor. */
    record GaveUp(Moment at, String actor, boolean becauseOfEffect) implements Observation {}

    /** A call of Casty threw an exception that no program should cause. */
    record Unexpected(Moment at, String exception) implements Observation {}

    /** A line was logged at WARN or above. */
    record Warning(Moment at, String text) implements Observation {}

    /** A listener was notified of a stuck effect. */
    record Stuck(Moment at, String sender, String receiver, String cause) implements Observation {}

    /** A deployment began to replace nodes. Their restart is also recorded as a fault. */
    record Deployed(Moment at, Action.Deploy how) implements Observation {}

    /** A fault began. */
    record Injected(Moment at, Fault fault) implements Observation {}

    /**
     * The storage went back to a backup.
     *
     * @param backup the id of the moment at which the backup was taken
     * @param actor the only actor that went back, or an empty string for all
     */
    record Rewound(Moment at, int backup, String actor) implements Observation {}

    /** All faults have ended, and the application leaves the actors alone. */
    record Healed(Moment at) implements Observation {}

    /** From now on the application repeatedly spawns, unblocks and reads all actors. */
    record Probing(Moment at) implements Observation {}

    /**
     * An actor replied with its state, which is therefore committed.
     *
     * @param head the id of the last attempt that changed the state, or 0
     * @param changes the ids of the attempts that appended to the list in the state
     * @param currentArguments whether the instance has the constructor arguments of the latest spawn
     */
    record Snapshot(Moment at, String actor, int head, List<Integer> changes, boolean currentArguments)
            implements Observation {}

    /** The inspector listed an actor's reminders by name, and its dead letters. */
    record Inspected(Moment at, String actor, Set<String> reminders, List<Parked> deadLetters) implements Observation {}

    /** A dead letter that is kept in an actor's state. */
    record Parked(String deliveryId, String receiver) {}

    /** The journal had a record of this size a minute after all actors had deleted their state. */
    record Tombstone(Moment at, String actor, int bytes) implements Observation {}

    /** The journal still had a record of an actor long after all actors had deleted their state. */
    record Leftover(Moment at, String actor) implements Observation {}

    /** A reader began to follow an actor's events from the start. The id of this observation identifies the reader. */
    record Subscribed(Moment at, String actor) implements Observation {}

    /** A reader got the event with this index among those of an attempt. */
    record EventRead(Moment at, int reader, int attempt, int index, String position, long number)
            implements Observation {}

    /** How a stream ended. */
    enum Ending {
        COMPLETED,
        INVALID_POSITION,
        /** The actor stayed stopped, or the reader's node is gone. */
        UNAVAILABLE
    }

    record StreamEnded(Moment at, int reader, Ending how) implements Observation {}

    /** The bank's history is right, and has this many operations that are known to have been committed. */
    record Banked(Moment at, long committed) implements Observation {}

    /** The floods had this many requests, of which some were shed or withdrawn. */
    record Flooded(Moment at, int requests, long shed, long withdrawn) implements Observation {}

    /** An audit has found this many scheduled runs, jobs of a pool or events of a subscriber. */
    record Counted(Moment at, Aspect aspect, int count) implements Observation {}

    /** A property that an audit checks. */
    enum Aspect {
        ACKNOWLEDGED_TRADE,
        VIEW,
        LOG,
        PROJECTION,
        ERASURE,
        SAGA,
        BANK,
        OVERLOAD,
        SCHEDULE,
        POOL,
        SUBSCRIPTION
    }

    /**
     * A property was audited at the end of a run. The expected value follows from the actors' states and their replies.
     */
    record Audited(Moment at, Aspect aspect, String subject, Object expected, Object actual) implements Observation {}
}
