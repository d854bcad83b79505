package dev.casty.postgres.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Obstacle;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WriterHealthTest {
    private final WriterHealth health = new WriterHealth("public.casty_*", Duration.ofSeconds(10));

    @Test
    void anOutageShowsItsLatestErrorAndKeepsItsStartTime() {
        health.reportProblem("connection terminated");
        var since = health.obstacle().orElseThrow().since();

        health.reportProblem("password authentication failed");

        assertThat(health.obstacle()).contains(new Obstacle("password authentication failed", since, false));
    }

    @Test
    void aTerminalFailureIsNeverReplaced() {
        health.reportFatal("taken over by another process");
        var terminal = health.obstacle().orElseThrow();

        health.reportProblem("connection terminated");
        health.recovered();

        assertThat(health.obstacle()).contains(terminal);
    }
}
