package dev.casty.tests.faults;

import dev.casty.tests.faults.lab.Fault;
import dev.casty.tests.faults.lab.Step;
import java.time.Duration;
import java.util.stream.IntStream;

/** The membership events that one node may observe about another during and after a fault. */
enum ExpectedEvents {
    /** No events. */
    STAYS {
        @Override
        boolean allows(long failed, long recovered, long joined) {
            return failed == 0 && recovered == 0 && joined == 0;
        }
    },
    /** Either no events, or one failure and one recovery. */
    MAY_FAIL {
        @Override
        boolean allows(long failed, long recovered, long joined) {
            return failed <= 1 && recovered == failed && joined == 0;
        }
    },
    /** Exactly one failure and one recovery. */
    FAILS {
        @Override
        boolean allows(long failed, long recovered, long joined) {
            return failed == 1 && recovered == 1 && joined == 0;
        }
    },
    /** Exactly one failure, and the join of a replacement. */
    IS_REPLACED {
        @Override
        boolean allows(long failed, long recovered, long joined) {
            return failed == 1 && recovered == 0 && joined == 1;
        }
    };

    /** A pause below this fraction of the suspicion timeout is harmless even on a busy machine. */
    private static final double SHORT = 0.6;

    abstract boolean allows(long failed, long recovered, long joined);

    /**
     * Returns the events that an observer may see for a member.
     *
     * @param falsePositives how often a live node has been declared dead so far
     */
    static ExpectedEvents of(Step step, int observer, int member, int nodes, Pace pace, int falsePositives) {
        var verdict = ofFault(step, observer, member, nodes, pace, falsePositives);
        // Packet loss alone fails no node, but a partly isolated node has fewer peers to vouch for it.
        return step.lossy() && verdict != IS_REPLACED ? MAY_FAIL : verdict;
    }

    private static ExpectedEvents ofFault(
            Step step, int observer, int member, int nodes, Pace pace, int falsePositives) {
        var maxDetectionTime = pace.maxDetectionTime(nodes, falsePositives);
        return switch (step.fault()) {
            case Fault.Loss _ -> STAYS;
            case Fault.Kill kill -> kill.node() == member ? IS_REPLACED : STAYS;
            case Fault.Pause pause -> pause.node() == member ? paused(step.hold(), pace, maxDetectionTime) : STAYS;
            case Fault.Cut cut
            when isIsolated(cut, observer, nodes) ->
                longer(step.hold(), pace.maxDetectionTimeInIsolation(nodes, falsePositives));
            case Fault.Cut cut -> reaches(cut, observer, member, nodes) ? STAYS : longer(step.hold(), maxDetectionTime);
        };
    }

    private static ExpectedEvents paused(Duration hold, Pace pace, Duration maxDetectionTime) {
        return hold.toNanos() < SHORT * pace.suspicion().toNanos() ? STAYS : longer(hold, maxDetectionTime);
    }

    private static ExpectedEvents longer(Duration hold, Duration maxDetectionTime) {
        return hold.compareTo(maxDetectionTime) > 0 ? FAILS : MAY_FAIL;
    }

    private static boolean isIsolated(Fault.Cut cut, int observer, int nodes) {
        return IntStream.range(0, nodes).noneMatch(each -> each != observer && cut.joins(observer, each));
    }

    /** Whether the observer reaches the member directly or through one other node. */
    private static boolean reaches(Fault.Cut cut, int observer, int member, int nodes) {
        return cut.joins(observer, member)
                || IntStream.range(0, nodes).anyMatch(each -> cut.joins(observer, each) && cut.joins(each, member));
    }
}
