package dev.casty.runtime.actor.turn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PolicyTest {
    private static final List<Predicate<Policy>> SINCE_VERSION_2 = List.of(
            Policy::rollsBackEveryRefusal,
            Policy::undoesEveryAction,
            Policy::discardsEffectsOfStaleHooks,
            Policy::retriesWithoutLimit,
            Policy::keepsDueTimes,
            Policy::keepsAllRequestIds);

    private static final List<Predicate<Policy>> SINCE_VERSION_3 = List.of(
            Policy::storesOnceAsks,
            Policy::cancelsCallbacksOfRetries,
            Policy::shedsLoad,
            Policy::followsQueuedCommits,
            Policy::waitsInDoubt,
            Policy::rollsBackFailedStages);

    @Test
    void aRuleHoldsFromItsVersionOn() {
        assertThat(SINCE_VERSION_2)
                .allSatisfy(rule ->
                        assertThat(Stream.of(Policy.values()).filter(rule)).containsExactly(Policy.V2, Policy.V3));
        assertThat(SINCE_VERSION_3)
                .allSatisfy(rule ->
                        assertThat(Stream.of(Policy.values()).filter(rule)).containsExactly(Policy.V3));
    }
}
