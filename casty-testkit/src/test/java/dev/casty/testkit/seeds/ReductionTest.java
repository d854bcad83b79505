package dev.casty.testkit.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReductionTest {
    private static final int CHOICES = 20;
    private static final int EVENTS = 1000;

    /** Counts the wanted decisions that were random in a run. */
    private static long byChance(IntStream numbers, IntStream wanted) {
        var kept = numbers.boxed().toList();
        return wanted.filter(kept::contains).count();
    }

    /** Returns a run that fails if all these choices and events are random. */
    private static Predicate<Decisions> failingWith(int[] choices, int[] events, AtomicInteger runs) {
        return decisions -> {
            runs.incrementAndGet();
            var chosen = IntStream.range(0, CHOICES)
                    .filter(each -> decisions.chooseByChance())
                    .toArray();
            var happened = IntStream.range(0, EVENTS)
                    .filter(each -> decisions.byChance())
                    .toArray();
            return byChance(IntStream.of(chosen), IntStream.of(choices)) == choices.length
                    && byChance(IntStream.of(happened), IntStream.of(events)) == events.length;
        };
    }

    private static Kept reduce(Decisions failed, Predicate<Decisions> fails) {
        var reduction = new Reduction(failed);
        var next = reduction.next(false);
        while (next != null) {
            next = reduction.next(fails.test(next));
        }
        return reduction.result();
    }

    private static String reduced(int[] choices, int[] events) {
        var runs = new AtomicInteger();
        var all = new Decisions(Kept.ALL);
        var body = failingWith(choices, events, runs);
        assertThat(body.test(all)).isTrue();
        var kept = reduce(all, body);
        assertThat(runs).hasValueLessThan(305);
        return kept.toString();
    }

    @Test
    void aDeterministicFailureShrinksToNoDecisions() {
        assertThat(reduced(new int[0], new int[0])).isEqualTo("-/-");
    }

    @Test
    void onlyTheDecisionsThatCauseTheFailureRemain() {
        assertThat(reduced(new int[] {3}, new int[0])).isEqualTo("3/-");
        assertThat(reduced(new int[] {0, 19}, new int[] {17, 18, 700})).isEqualTo("0,19/17-18,700");
    }

    @Test
    void choicesShrinkToTheirSmallestFailingValues() {
        Predicate<Decisions> runs =
                decisions -> decisions.choose(5) > 0 & decisions.choose(7) > 3 & decisions.choose(9) >= 0;
        var all = new Decisions(Kept.ALL);
        assertThat(runs.test(all)).isTrue();
        assertThat(reduce(all, runs)).hasToString("0-1/-/0");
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
