package dev.casty.benchmarks.casty;

import dev.casty.benchmarks.workload.Scenario;
import dev.casty.benchmarks.workload.Workload;
import dev.casty.micrometer.CastyMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

/** Creates the Casty implementation of each workload. */
public final class CastyScenarios {
    private CastyScenarios() {}

    /** Creates the scenario for a workload, with all {@code casty-micrometer} meters enabled. */
    public static Scenario openMeasured(Workload workload) {
        var scenario = open(workload);
        if (scenario instanceof SystemScenario withSystem) {
            new CastyMetrics(withSystem.system).bindTo(new SimpleMeterRegistry());
        }
        return scenario;
    }

    /** Like {@link #openMeasured}, but also polls the dashboard. */
    public static Scenario openWatched(Workload workload) {
        var scenario = openMeasured(workload);
        if (scenario instanceof SystemScenario withSystem) {
            OpenDashboard.watch(withSystem.system);
        }
        return scenario;
    }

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
