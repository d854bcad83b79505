package dev.casty.journal;

import java.time.Instant;
import java.util.Objects;

/**
 * A health problem that prevents a journal from accepting writes, or soon will. It is reported as a
 * {@link dev.casty.Health.Reason}.
 *
 * @param text a human-readable description of the problem and what to do about it
 * @param since the wall-clock time at which the problem began
 * @param lasting whether the problem persists until the journal is reopened
 * @since 0.1.0
 */
public record Obstacle(String text, Instant since, boolean lasting) {
    public Obstacle {
        Objects.requireNonNull(text, "text");
        Objects.requireNonNull(since, "since");
    }
}
