package dev.casty.runtime.actor.host;

import java.util.List;

/**
 * The wait of an actor whose thread is blocked until another actor takes or answers a message. Every deadlock contains
 * such a wait, and only such a wait can be aborted.
 */
public interface MessageWait extends WaitEdge {
    /** Returns the receiver of the message, which may be on another node. */
    ActorEndpoint receiver();

    /** Whether the message is an ask. Its caller expects failures, so it is aborted in preference to a send. */
    boolean isAsk();

    /** Ends the wait with an exception that has this description of the deadlock. */
    void abort(String deadlock);

    @Override
    default List<WaitEdge> blockers() {
        var blocker = receiver().currentWait();
        return blocker == null ? List.of() : List.of(blocker);
    }

    /** Returns the description of a deadlock, given that of its cycle. */
    static String describeDeadlock(String cycle) {
        return "deadlock in a cycle of actors that wait for each other: " + cycle
                + " Break the cycle: have one of them use send instead of ask, or askAsync with ctx.pipeToSelf";
    }
}
