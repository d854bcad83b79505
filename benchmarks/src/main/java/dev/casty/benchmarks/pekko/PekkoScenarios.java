package dev.casty.benchmarks.pekko;

import dev.casty.benchmarks.workload.Scenario;
import dev.casty.benchmarks.workload.Workload;

/** Creates the Apache Pekko Typed implementation of each workload. */
public final class PekkoScenarios {
    private PekkoScenarios() {}

    /** Returns whether Pekko can run the workload. A blocking ask would hold a dispatcher thread. */
    public static boolean supports(Workload workload) {
        return workload != Workload.ASK_BLOCKING;
    }

    /** Creates the scenario for a workload. */
    public static Scenario open(Workload workload, boolean tuned) {
        var actors = new Actors(tuned);
        return switch (workload) {
            case TELL_1 -> new Tell(actors, 1);
            case TELL_4 -> new Tell(actors, 4);
            case PING_PONG_1 -> new PingPong(actors, 1);
            case PING_PONG_16 -> new PingPong(actors, 16);
            case RING -> new Ring(actors);
            case CREATE -> new Create(actors);
            case BIG -> new Big(actors);
            case ASK_THREAD, ASK_VIRTUAL, ASK_1000, ASK_CALLBACK -> new AskFromThread(actors, workload);
            case ASK_ACTOR -> new AskFromActor(actors);
            case CHAMENEOS -> new Chameneos(actors);
            case BANK -> new Bank(actors);
            case IDLE -> new Idle(actors);
            case ASK_BLOCKING -> throw new IllegalArgumentException("not offered: " + workload);
        };
    }
}
