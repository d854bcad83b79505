package dev.casty.runtime.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.inspect.EffectReport;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IndexedEffectsTest {
    private static final String LONG_ERROR = "x".repeat(800);

    private final IndexedEffects effects = new IndexedEffects(20_000);

    @Test
    void distinctErrorsFillTheIndexUntilTheirEffectsAreGone() {
        effects.put("/a", deadLetters(number -> LONG_ERROR + number));

        assertThat(effects.from(""))
                .singleElement()
                .satisfies(kept -> assertThat(kept).hasSizeBetween(15, 25));
        assertThat(effects.isTruncated()).isTrue();
        assertThat(effects.endTruncation()).isFalse();

        effects.put("/a", List.of());

        assertThat(effects.endTruncation()).isTrue();
        assertThat(effects.isTruncated()).isFalse();
    }

    @Test
    void aRepeatedErrorCountsOnceHoweverOftenItIsReplaced() {
        for (int round = 0; round < 100; round++) {
            effects.put("/a", deadLetters(number -> LONG_ERROR));
        }

        assertThat(effects.isTruncated()).isFalse();
    }

    private static List<EffectReport> deadLetters(IntFunction<String> error) {
        return IntStream.range(0, 100)
                .mapToObj(number -> new EffectReport(
                        "/a",
                        "Shop",
                        "node",
                        "id-" + number,
                        EffectReport.Kind.DELIVERY,
                        EffectReport.Status.DEAD_LETTER,
                        "/b",
                        "Pay",
                        null,
                        3,
                        error.apply(number)))
                .toList();
    }
}
