package dev.casty.tests.guarantees.pools;

import dev.casty.ActorSystem;
import dev.casty.MailboxFullException;
import dev.casty.tests.guarantees.execution.Client;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A job that the application has passed to the pool of one node. An accepted send counts as answered. */
public record Submission(ActorSystem node, Press.Print print, boolean isAsk, CompletableFuture<Integer> reply) {
    private static final String REPLIED = "replied";
    private static final String OPEN = "open";
    private static final String FAILED = "ActorFailedException";
    private static final String REJECTED = MailboxFullException.class.getSimpleName();

    public static Submission of(ActorSystem node, Press.Print print, boolean isAsk) {
        var pool = PressPool.of(node);
        try {
            if (isAsk) {
                return new Submission(node, print, true, pool.askAsync(print, Client.ASK_TIMEOUT));
            }
            pool.send(print);
            return new Submission(node, print, false, CompletableFuture.completedFuture(print.job()));
        } catch (MailboxFullException e) {
            return new Submission(node, print, isAsk, CompletableFuture.failedFuture(e));
        }
    }

    /** Describes what the caller has seen. */
    public String outcome() {
        return switch (reply.state()) {
            case RUNNING -> OPEN;
            case SUCCESS -> reply.resultNow() == print.job() ? REPLIED : "replied for job " + reply.resultNow();
            case FAILED -> reply.exceptionNow().getClass().getSimpleName();
            case CANCELLED -> "canceled";
        };
    }

    /** Whether the outcome is the one that a job must have on a node that has kept running. */
    public boolean isExact(boolean hasStarted) {
        return outcome().equals(!hasStarted ? REJECTED : isAsk && print.fails() ? FAILED : REPLIED);
    }

    /** Whether the outcome is possible if the node has been stopped or paused. Only a crash may leave an ask open. */
    public boolean isPossible(boolean hasStarted, boolean mayHaveCrashed) {
        var outcome = outcome();
        if (outcome.equals(OPEN)) {
            return mayHaveCrashed;
        }
        return isExact(hasStarted)
                || (outcome.equals(REPLIED) && !isAsk)
                || (outcome.equals(FAILED) && hasStarted)
                || Set.of("ActorStoppedException", "AskTimeoutException").contains(outcome);
    }
}
