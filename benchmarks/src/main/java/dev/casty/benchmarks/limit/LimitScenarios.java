package dev.casty.benchmarks.limit;

import dev.casty.benchmarks.workload.Scenario;
import dev.casty.benchmarks.workload.Workload;

/** Creates the hand-written implementation of each workload. */
public final class LimitScenarios {
    private LimitScenarios() {}

    /** Creates the scenario for a workload. */
    public static Scenario open(Workload workload) {
        return switch (workload) {
            case TELL_1 -> new Tell(1);
            case TELL_4 -> new Tell(4);
            case PING_PONG_1 -> new PingPong(1);
            case PING_PONG_16 -> new PingPong(16);
            case RING -> new Ring();
            case CREATE -> new Create();
            case BIG -> new Big();
            case ASK_THREAD, ASK_VIRTUAL, ASK_1000, ASK_CALLBACK -> new AskFromThread(workload);
            case ASK_ACTOR, ASK_BLOCKING -> new AskFromActor(workload);
            case CHAMENEOS -> new Chameneos();
            case BANK -> new Bank();
            case IDLE -> new Idle();
        };
    }
}
