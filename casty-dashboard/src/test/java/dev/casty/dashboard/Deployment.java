package dev.casty.dashboard;

import dev.casty.ActorSystem;
import java.nio.file.Path;

/** The guide's examples of configuring a dashboard. */
final class Deployment {
    private Deployment() {}

    static Dashboard open(ActorSystem system, Path folder) {
        // region open
        return Dashboard.builder()
                .bind("0.0.0.0", 7070)
                .tls(folder.resolve("node-1.pem"), folder.resolve("node-1.key"))
                .token(System.getenv("DASHBOARD_TOKEN"))
                .start(system);
        // endregion open
    }

    static Dashboard withRepairs(ActorSystem system) {
        // region operators
        return Dashboard.builder()
                .operator("ada", System.getenv("ADA_TOKEN"))
                .operator("grace", System.getenv("GRACE_TOKEN"))
                .start(system);
        // endregion operators
    }
}
