package dev.casty.inspect;

import dev.casty.saga.SagaStatus;
import java.time.Instant;
import java.util.List;

/**
 * The stored sagas of a system, grouped by their position.
 *
 * @param groups ordered by class, phase and step
 * @param gaps the reasons why sagas may be missing
 * @since 0.1.0
 */
public record SagaOverview(List<Group> groups, List<String> gaps) {
    /** Copies the lists. */
    public SagaOverview {
        groups = List.copyOf(groups);
        gaps = List.copyOf(gaps);
    }

    /**
     * The sagas of one class that are at the same step.
     *
     * @param step empty for sagas that have ended
     * @param since when the first of them got there
     * @param oldest the paths of the twenty that have been there the longest
     */
    public record Group(
            String actorType, SagaStatus.Phase phase, String step, long count, Instant since, List<String> oldest) {
        /** Copies the paths. */
        public Group {
            oldest = List.copyOf(oldest);
        }
    }

    /**
     * A saga that {@linkplain SagaStatus#needsOperator waits for an operator}.
     *
     * @param reason why it waits, shortened to 200 characters
     * @param since when its step began
     */
    public record Waiting(
            String path, String actorType, SagaStatus.Phase phase, String step, String reason, Instant since) {}
}
