package dev.casty.tests.patience;

import dev.casty.ActorSystem;
import java.time.Duration;

/** Creates actor systems for real-time tests, with an ask timeout that is long enough for a busy machine. */
public final class PatientSystem {
    private PatientSystem() {}

    public static ActorSystem create() {
        return builder().build();
    }

    public static ActorSystem.Builder builder() {
        return ActorSystem.builder().askTimeout(Duration.ofMinutes(1));
    }
}
