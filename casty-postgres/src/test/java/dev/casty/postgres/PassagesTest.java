package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.testkit.history.Operation;
import dev.casty.testkit.history.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that the check used by {@link KillsInTurnTest} detects violations. Visitors arrive sequentially, in numeric
 * order.
 */
class PassagesTest {
    private static Operation<Long, Integer> visit(long visitor, Outcome<Integer> outcome) {
        return new Operation<>("turnstile", visitor, outcome, 2 * visitor, 2 * visitor + 1);
    }

    private static Operation<Long, Integer> returned(long visitor, int place) {
        return visit(visitor, new Outcome.Returned<>(place));
    }

    private static void assertFound(List<Operation<Long, Integer>> asks, Long... all) {
        assertThatThrownBy(() -> Passages.check(asks, List.of(all))).isInstanceOf(AssertionError.class);
    }

    @Test
    void aVisitorWithoutAnAnswerMayHavePassedLateOrNever() {
        var asks = List.of(
                visit(1, new Outcome.Unknown<>()), visit(2, new Outcome.Unknown<>()), returned(3, 1), returned(4, 3));
        assertThatNoException().isThrownBy(() -> Passages.check(asks, List.of(3L, 1L, 4L)));
    }

    @Test
    void aLostChangeIsFound() {
        assertFound(List.of(returned(1, 1), returned(2, 2)), 1L);
    }

    @Test
    void twoOwnersAreFound() {
        assertFound(List.of(returned(1, 1), returned(2, 1)), 1L, 2L);
    }

    @Test
    void aChangeThatWasMadeTwiceIsFound() {
        assertFound(List.of(returned(1, 1)), 1L, 1L);
    }

    @Test
    void aChangeBeforeOneThatWasAcknowledgedEarlierIsFound() {
        assertFound(List.of(returned(1, 2), returned(2, 1)), 2L, 1L);
    }

    @Test
    void aRefusedChangeThatWasMadeIsFound() {
        assertFound(List.of(visit(1, new Outcome.Refused<>())), 1L);
    }
}
