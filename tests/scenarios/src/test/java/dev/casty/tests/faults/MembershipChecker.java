package dev.casty.tests.faults;

import dev.casty.tests.faults.lab.Fault;
import dev.casty.tests.faults.lab.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Checks that the membership events and actor moves of a step are ones that its fault allows. */
final class MembershipChecker {
    /** More activations of one name during a single fault mean that the actor is moving back and forth. */
    private static final int MAX_MOVES = 1;
    /** A node that can send but not receive takes actors over, and the peers that declare it dead take them back. */
    private static final int MAX_MOVES_ONE_WAY = 2;

    private final int nodes;
    private final Pace pace;
    private final IntFunction<String> names;
    private final IntFunction<String> addresses;
    private final List<String> violations = new ArrayList<>();
    /** The number of steps in which a live node was declared dead. */
    private int falsePositives;

    /**
     * Creates a checker for a new run.
     *
     * @param names returns the name of the process that currently runs on a host
     * @param addresses returns the address of a node
     */
    MembershipChecker(int nodes, Pace pace, IntFunction<String> names, IntFunction<String> addresses) {
        this.nodes = nodes;
        this.pace = pace;
        this.names = names;
        this.addresses = addresses;
    }

    /** Checks a step after it has ended and the nodes have converged. */
    void check(Step step, StepStats tally) {
        for (int observer = 0; observer < nodes; observer++) {
            for (int member = 0; member < nodes; member++) {
                if (observer != member) {
                    checkMember(step, tally, observer, member);
                }
            }
        }
        checkMoves(step, tally);
        if (tally.observations.stream().anyMatch(each -> each.kind().equals("RECOVERED"))) {
            falsePositives++;
        }
    }

    private void checkMember(Step step, StepStats tally, int observer, int member) {
        if (step.fault() instanceof Fault.Kill kill && kill.node() == observer) {
            return; // It has just restarted, so it sees all other nodes join.
        }
        var name = names.apply(observer);
        var address = addresses.apply(member);
        long failed = tally.count(name, "FAILED", address);
        long recovered = tally.count(name, "RECOVERED", address);
        long joined = tally.count(name, "JOINED", address);
        var verdict = ExpectedEvents.of(step, observer, member, nodes, pace, falsePositives);
        if (!verdict.allows(failed, recovered, joined)) {
            violations.add("%s: expected that to %s node %d %s; it failed %d times, recovered %d times, joined %d times"
                    .formatted(step, name, member, verdict, failed, recovered, joined));
        }
    }

    private void checkMoves(Step step, StepStats tally) {
        int max = maxMoves(step, tally);
        tally.activations.forEach((station, births) -> {
            if (births > max) {
                violations.add("%s: %d actors began of %s".formatted(step, births, station));
            }
        });
    }

    /** No actor may move unless a node was declared dead. */
    private static int maxMoves(Step step, StepStats tally) {
        if (tally.observations.stream().noneMatch(each -> each.kind().equals("FAILED"))) {
            return 0;
        }
        return step.fault() instanceof Fault.Cut cut && cut.isOneWay() ? MAX_MOVES_ONE_WAY : MAX_MOVES;
    }

    List<String> violations() {
        return violations;
    }
}
