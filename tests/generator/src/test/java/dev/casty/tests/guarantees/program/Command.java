package dev.casty.tests.guarantees.program;

import java.util.List;
import java.util.Optional;

/** An instruction that a durable actor interprets. Each message carries a list of commands for its handler. */
public sealed interface Command {
    /**
     * The number of failures of a handler that never succeeds. It is repaired when the program's faults have ended.
     */
    int ALWAYS = Integer.MAX_VALUE;

    /** Returns by how much these commands enlarge the message that has them. */
    static int kilobytes(List<Command> body) {
        return body.stream()
                .mapToInt(each -> each instanceof Carry carry ? carry.kilobytes() : 0)
                .sum();
    }

    /** Makes a handler succeed after more failures than an ordinary delivery is allowed, if it would never succeed. */
    static List<Command> succeedingAtLast(List<Command> body) {
        return body.stream()
                .map(each -> each.equals(new Throw(ALWAYS)) ? new Throw(5) : each)
                .toList();
    }

    /** A command that creates an effect, whose handler runs the commands in {@link #body}. */
    sealed interface WithBody extends Command {
        List<Command> body();

        WithBody with(List<Command> body);

        /** Returns the command that makes the handler of a request return a stage. */
        default Optional<Defer> deferral() {
            return body().stream()
                    .filter(Defer.class::isInstance)
                    .map(Defer.class::cast)
                    .findFirst();
        }
    }

    /** Work that is not stored, and that a crash may therefore lose. */
    sealed interface InMemory extends WithBody {}

    /** How the external system is called. */
    enum Style {
        /** The handler returns a reply or throws. */
        BLOCKING,
        /** The handler returns a stage, which completes with a reply or fails. */
        STAGE,
        /** The handler returns nothing or throws. */
        ONE_WAY,
        /** The call is an event for a non-durable follower, whose handler returns nothing or throws. */
        EVENT,
        /** Like {@link #BLOCKING}, as a compensation. */
        COMPENSATION;

        public boolean hasReply() {
            return this != ONE_WAY && this != EVENT;
        }

        /** Whether the call and its reply are retried until they succeed or an operator drops them. */
        public boolean isNeverGivenUp() {
            return this == EVENT || this == COMPENSATION;
        }
    }

    /** How a message is delivered to a durable actor. */
    enum Terms {
        PLAIN,
        /** As an event, whose follower must be keyed. */
        EVENT,
        COMPENSATION,
        /** Only if the receiver, which must be keyed, has a state. */
        IF_EXISTS;

        /** Whether the message is retried until it succeeds or an operator drops it. */
        public boolean isNeverGivenUp() {
            return this == EVENT || this == COMPENSATION;
        }
    }

    /** Appends to a list in the state. */
    record Change() implements Command {}

    /** Sends a plain message, which must not be released before the handler has committed. */
    record Send() implements Command {}

    /** Delivers a message to a durable top-level actor. */
    record Deliver(String receiver, Terms terms, List<Command> body) implements WithBody {
        public Deliver(String receiver, List<Command> body) {
            this(receiver, Terms.PLAIN, body);
        }

        @Override
        public Deliver with(List<Command> changed) {
            return new Deliver(receiver, terms, changed);
        }
    }

    /**
     * Calls a durable top-level actor. A deferred reply is given by the receiver's next request.
     *
     * @param millis the timeout, or 0 for a call without a deadline
     */
    record Invoke(String receiver, int millis, boolean isDeferred, List<Command> body) implements WithBody {
        @Override
        public Invoke with(List<Command> changed) {
            return new Invoke(receiver, millis, isDeferred, changed);
        }
    }

    /** Spawns the actor's durable child unless it is running, and delivers a message to it. */
    record Spawn(List<Command> body) implements WithBody {
        @Override
        public Spawn with(List<Command> changed) {
            return new Spawn(changed);
        }
    }

    /** Calls the external system, which fails the first attempts. The body is for the handler of the reply. */
    record Call(Style style, int failures, List<Command> body) implements WithBody {
        @Override
        public Call with(List<Command> changed) {
            return new Call(style, failures, changed);
        }
    }

    /** Sets a reminder. The time is the delay, and also the interval if the reminder repeats. */
    record Remind(String name, int millis, boolean repeats, List<Command> body) implements WithBody {
        /** The name of the repeating reminder that an actor sets in its start hook. */
        public static final String ON_START = "on-start";

        @Override
        public Remind with(List<Command> changed) {
            return new Remind(name, millis, repeats, changed);
        }
    }

    record Cancel(String name) implements Command {}

    /** Sends a plain message to a top-level actor. */
    record Tell(String receiver, List<Command> body) implements InMemory {
        @Override
        public Tell with(List<Command> changed) {
            return new Tell(receiver, changed);
        }
    }

    /** Sets a timer. */
    record Schedule(int millis, List<Command> body) implements InMemory {
        @Override
        public Schedule with(List<Command> changed) {
            return new Schedule(millis, changed);
        }
    }

    /** Uses {@code pipeToSelf} for a stage that the external system completes after the given time. */
    record Pipe(int millis, List<Command> body) implements InMemory {
        @Override
        public Pipe with(List<Command> changed) {
            return new Pipe(millis, changed);
        }
    }

    /** Watches a top-level actor. The body is for the notice of its stop. */
    record Watch(String target, List<Command> body) implements InMemory {
        @Override
        public Watch with(List<Command> changed) {
            return new Watch(target, changed);
        }
    }

    record Unwatch(String target) implements Command {}

    record CancelTimers() implements Command {}

    record StopChild() implements Command {}

    /** Stashes the message instead of running its other commands, unless the actor has run {@link Unstash}. */
    record Stash() implements Command {}

    /** Unstashes all messages and ends stashing for this incarnation. */
    record Unstash() implements Command {}

    /** Switches to a behavior that has no handlers for deliveries, replies and reminders. */
    record Become() implements Command {}

    record Unbecome() implements Command {}

    /** Throws in the first attempts to handle the message, after the preceding commands have run. */
    record Throw(int failures) implements Command {}

    /** Refuses the message instead of running its other commands. */
    record Refuse() implements Command {}

    /**
     * Refuses the message after all its other commands, which must be rolled back.
     *
     * @param isThrown whether to throw a declared refusal, rather than call {@code ctx.refuse}
     */
    record Decline(boolean isThrown) implements Command {}

    /** Makes the handler of a request return a stage that completes after the given time, or one that has failed. */
    record Defer(int millis, boolean fails) implements Command {}

    record Block(int millis) implements Command {}

    /** Enlarges the message that has this command. Its handler stores the value in place of the previous one. */
    record Carry(int kilobytes) implements Command {}

    /** Emits an event that only readers get. */
    record Emit() implements Command {}

    record Stop() implements Command {}

    record Delete() implements Command {}
}
