package dev.casty.testkit.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    private static final int CHOICES = 20;
    private static final int EVENTS = 1000;

    /** Counts the wanted decisions that were random in a run. */
    private static long countRandom(IntStream numbers, IntStream wanted) {
        var kept = numbers.boxed().toList();
        return wanted.filter(kept::contains).count();
    }

    /** Returns a run that fails if all these choices and events are random. */
    private static Predicate<Decisions> failingWith(int[] choices, int[] events, AtomicInteger runs) {
        return decisions -> {
            runs.incrementAndGet();
            var chosen = IntStream.range(0, CHOICES)
                    .filter(_ -> decisions.isNextChoiceRandom())
                    .toArray();
            var happened = IntStream.range(0, EVENTS)
                    .filter(_ -> decisions.isNextEventRandom())
                    .toArray();
            return countRandom(IntStream.of(chosen), IntStream.of(choices)) == choices.length
                    && countRandom(IntStream.of(happened), IntStream.of(events)) == events.length;
        };
    }

    private static DecisionMask shrink(Decisions failed, Predicate<Decisions> fails) {
        var shrinker = new Shrinker(failed);
        var next = shrinker.next(false);
        while (next != null) {
            next = shrinker.next(fails.test(next));
        }
        return shrinker.result();
    }

    private static String shrunk(int[] choices, int[] events) {
        var runs = new AtomicInteger();
        var all = new Decisions(DecisionMask.ALL);
        var body = failingWith(choices, events, runs);
        assertThat(body.test(all)).isTrue();
        var kept = shrink(all, body);
        assertThat(runs).hasValueLessThan(305);
        return kept.toString();
    }

    @Test
    void aDeterministicFailureShrinksToNoDecisions() {
        assertThat(shrunk(new int[0], new int[0])).isEqualTo("-/-");
    }

    @Test
    void onlyTheDecisionsThatCauseTheFailureRemain() {
        assertThat(shrunk(new int[] {3}, new int[0])).isEqualTo("3/-");
        assertThat(shrunk(new int[] {0, 19}, new int[] {17, 18, 700})).isEqualTo("0,19/17-18,700");
    }

    @Test
    void choicesShrinkToTheirSmallestFailingValues() {
        Predicate<Decisions> runs =
                decisions -> decisions.choose(5) > 0 & decisions.choose(7) > 3 & decisions.choose(9) >= 0;
        var all = new Decisions(DecisionMask.ALL);
        assertThat(runs.test(all)).isTrue();
        assertThat(shrink(all, runs)).hasToString("0-1/-/0");
    }

    @Test
    void aSeedSurvivesFormattingAndParsing() {
        for (var text : new String[] {"42", "-7", "42:-/-", "42:0,2/17-20", "42:0,2/-/2"}) {
            assertThat(Seed.parse(text)).hasToString(text);
        }
        for (var wrong : new String[] {"", "x", "42:", "42:1", "42:1/x", "42:5-1/-"}) {
            assertThatThrownBy(() -> Seed.parse(wrong))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("42:0,2/17-20");
        }
    }
}
