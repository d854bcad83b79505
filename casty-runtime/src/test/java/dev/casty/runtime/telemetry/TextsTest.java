package dev.casty.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A message to another node stays small, whatever headers the listeners add. */
class TextsTest {
    private final Texts texts = new Texts();

    @Test
    void anOversizedHeaderIsDroppedAndTheOthersAreKept() {
        texts.add(Map.of("baggage", "x".repeat(Texts.MAX_LENGTH), "traceparent", "00-1-2-01"));
        assertThat(texts.all()).isEqualTo(Map.of("traceparent", "00-1-2-01"));
    }

    @Test
    void headersBeyondTheLimitAreDropped() {
        texts.add(IntStream.range(0, 100).boxed().collect(Collectors.toMap(each -> "name" + each, each -> "text")));
        assertThat(texts.all()).hasSize(Texts.MAX_TEXTS);
    }
}
