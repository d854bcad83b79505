package dev.casty.runtime.actor.ask;

import dev.casty.AskCycleException;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.telemetry.Descriptions;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects cycles of local actors that are blocked on asks to each other. In the wait-for graph, a blocked actor points
 * to the receiver of its ask for as long as the ask has no outcome and its reply is not deferred.
 *
 * <p>The graph is not locked, so a single walk may see edges that never existed at the same time. A second walk over
 * the same asks confirms the cycle: an edge that both walks see existed between them, so all edges existed together. If
 * two actors close a cycle concurrently, both asks may fail.
 */
public final class LocalDeadlockDetector {
    /** A longer chain is assumed not to be a cycle; its asks end by timing out. */
    private static final int MAX_LENGTH = 10_000;

    private LocalDeadlockDetector() {}

    /**
     * Checks an ask on which {@code asker} is about to block. It must already be the asker's {@code blockingAsk}.
     *
     * @throws AskCycleException if the receiver is waiting for the asker, directly or indirectly
     */
    public static void check(ActorEndpoint asker, BlockingAsk ask) {
        var cycle = walk(asker, ask);
        if (!cycle.isEmpty() && cycle.equals(walk(asker, ask))) {
            throw new AskCycleException(describe(asker, cycle), false);
        }
    }

    /** Returns the asks that lead from the asker back to itself, or an empty list if there is no cycle. */
    private static List<PendingAsk> walk(ActorEndpoint asker, BlockingAsk first) {
        var asks = new ArrayList<PendingAsk>();
        for (PendingAsk ask = first; asks.size() < MAX_LENGTH; ) {
            asks.add(ask);
            if (ask.asked().equals(asker)) { // not ==, because the receiver may be a handle that resolves a path
                return asks;
            }
            var next = ask.asked().blockingAsk();
            if (next == null || next.isDone() || next.isDeferred()) {
                return List.of();
            }
            ask = next;
        }
        return List.of();
    }

    private static String describe(ActorEndpoint asker, List<PendingAsk> cycle) {
        var text = new StringBuilder("deadlock in a cycle of actors that wait for each other: ").append(asker.path());
        for (var ask : cycle) {
            text.append(" asks ")
                    .append(ask.asked().path())
                    .append(" (")
                    .append(Descriptions.name(ask.message()))
                    .append(')');
        }
        return text.append(". Break the cycle: have one of them use send instead of ask, or askAsync with"
                        + " ctx.pipeToSelf")
                .toString();
    }
}
