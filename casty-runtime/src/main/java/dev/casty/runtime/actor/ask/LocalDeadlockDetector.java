package dev.casty.runtime.actor.ask;

import dev.casty.AskCycleException;
import dev.casty.runtime.actor.host.CycleKind;
import dev.casty.runtime.actor.host.MessageWait;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.actor.host.WaitPath;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/**
 * Detects cycles in the wait-for graph of the local actors. Each actor publishes its {@link WaitEdge} and then checks
 * it, so the wait that starts last finds the cycle.
 *
 * <p>The graph is not locked, so a single walk may see edges that never existed at the same time. A second walk over
 * the same waits confirms the cycle: an edge that both walks see existed between them, so all edges existed together.
 * If two actors close a cycle concurrently, both of their asks may fail.
 */
public final class LocalDeadlockDetector {
    private LocalDeadlockDetector() {}

    /**
     * Checks the published wait for an ask that has not been sent yet.
     *
     * @throws AskCycleException if the receiver is waiting for the asker, directly or indirectly
     */
    public static void checkBeforeSending(AskWait wait) {
        var cycle = confirmedCycle(wait);
        if (!cycle.isEmpty()) {
            throw new AskCycleException(describe(cycle), false);
        }
    }

    /** Breaks the cycles through a published wait, by aborting an ask in each, or a send if there is no ask. */
    public static void breakCycles(WaitEdge wait) {
        for (var cycle = confirmedCycle(wait); !cycle.isEmpty(); cycle = confirmedCycle(wait)) {
            var victim = victimOf(cycle);
            Collections.rotate(cycle, -cycle.indexOf(victim));
            victim.abort(describe(cycle));
        }
    }

    private static MessageWait victimOf(List<WaitEdge> cycle) {
        var candidates = cycle.stream()
                .filter(MessageWait.class::isInstance)
                .map(MessageWait.class::cast)
                .toList();
        return candidates.stream().filter(MessageWait::isAsk).findFirst().orElseGet(candidates::getFirst);
    }

    private static List<WaitEdge> confirmedCycle(WaitEdge first) {
        if (first.blockers().isEmpty()) {
            return List.of(); // the common case, which allocates nothing
        }
        // If the walks differ, another actor has broken one of several cycles, or has just closed one.
        List<WaitEdge> previous = List.of();
        var cycle = cycle(first);
        while (!cycle.isEmpty() && !cycle.equals(previous)) {
            previous = cycle;
            cycle = cycle(first);
        }
        return cycle;
    }

    /** Returns the waits that lead from the first back to itself, or an empty list if there is no cycle. */
    private static List<WaitEdge> cycle(WaitEdge first) {
        var asks = cycle(first, CycleKind.PLAIN_ASKS);
        return asks.isEmpty() ? cycle(first, CycleKind.LONG_WAITS) : asks;
    }

    private static List<WaitEdge> cycle(WaitEdge first, CycleKind kind) {
        for (var path : WaitPath.allFrom(first, kind)) {
            if (path.isCycle(first)) {
                var waits = path.waits();
                waits.removeLast();
                return waits;
            }
        }
        return List.of();
    }

    private static String describe(List<WaitEdge> cycle) {
        boolean hasOnlyAsks =
                cycle.stream().allMatch(each -> each instanceof AskWait wait && wait.ask() instanceof BlockingAsk);
        var text = new StringJoiner(
                hasOnlyAsks ? " " : ", which ", cycle.getFirst().waiter().path() + " ", ".");
        for (int at = 0; at < cycle.size(); at++) {
            text.add(cycle.get(at).describe(cycle.get((at + 1) % cycle.size()).waiter()));
        }
        return MessageWait.describeDeadlock(text.toString());
    }
}
