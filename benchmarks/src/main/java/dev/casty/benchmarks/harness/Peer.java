package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.casty.CastyScenarios;
import dev.casty.benchmarks.limit.LimitScenarios;
import dev.casty.benchmarks.pekko.PekkoScenarios;
import dev.casty.benchmarks.vertx.VertxScenarios;
import dev.casty.benchmarks.workload.Scenario;
import dev.casty.benchmarks.workload.Workload;
import java.util.Set;

/** The implementations that the workloads compare. See docs/decisions/benchmark-method.md for why these were chosen. */
enum Peer {
    /** Casty with all features and defaults. */
    CASTY("Casty") {
        @Override
        Scenario open(Workload workload) throws Exception {
            return CastyScenarios.open(workload);
        }
    },
    /** Casty with metrics enabled. */
    CASTY_MEASURED("Casty with meters") {
        @Override
        boolean supports(Workload workload) {
            return MEASURED.contains(workload);
        }

        @Override
        Scenario open(Workload workload) throws Exception {
            return CastyScenarios.openMeasured(workload);
        }
    },
    /** Casty with metrics enabled and an open dashboard. */
    CASTY_WATCHED("Casty with meters and dashboard") {
        @Override
        boolean supports(Workload workload) {
            return MEASURED.contains(workload);
        }

        @Override
        Scenario open(Workload workload) throws Exception {
            return CastyScenarios.openWatched(workload);
        }
    },
    /** The baseline for all ratios: minimal hand-written actors. */
    LIMIT("Hand-written actor") {
        @Override
        Scenario open(Workload workload) throws Exception {
            return LimitScenarios.open(workload);
        }
    },
    /** Apache Pekko Typed with its default settings. */
    PEKKO("Pekko") {
        @Override
        boolean supports(Workload workload) {
            return PekkoScenarios.supports(workload);
        }

        @Override
        Scenario open(Workload workload) throws Exception {
            return PekkoScenarios.open(workload, false);
        }
    },
    /** Apache Pekko Typed with one thread per core and 64 messages per turn. */
    PEKKO_TUNED("Pekko, tuned") {
        @Override
        boolean supports(Workload workload) {
            return PekkoScenarios.supports(workload);
        }

        @Override
        Scenario open(Workload workload) throws Exception {
            return PekkoScenarios.open(workload, true);
        }
    },
    /** Eclipse Vert.x: verticles on the local event bus. */
    VERTX("Vert.x") {
        @Override
        Scenario open(Workload workload) throws Exception {
            return VertxScenarios.open(workload);
        }
    };

    private static final Set<Workload> MEASURED =
            Set.of(Workload.TELL_1, Workload.RING, Workload.ASK_THREAD, Workload.ASK_ACTOR, Workload.ASK_BLOCKING);

    private final String title;

    Peer(String title) {
        this.title = title;
    }

    /** Returns whether this peer can run the workload. */
    boolean supports(Workload workload) {
        return true;
    }

    abstract Scenario open(Workload workload) throws Exception;

    /** Returns the label used in result tables. */
    String title() {
        return title;
    }
}
