package dev.casty.runtime.actor.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A message to another node stays small, whatever headers the listeners add. */
class PropagationHeadersTest {
    private final PropagationHeaders headers = new PropagationHeaders();

    @Test
    void anOversizedHeaderIsDroppedAndTheOthersAreKept() {
        headers.add(Map.of("baggage", "x".repeat(PropagationHeaders.MAX_LENGTH), "traceparent", "00-1-2-01"));
        assertThat(headers.all()).isEqualTo(Map.of("traceparent", "00-1-2-01"));
    }

    @Test
    void headersBeyondTheLimitAreDropped() {
        headers.add(IntStream.range(0, 100).boxed().collect(Collectors.toMap(each -> "name" + each, _ -> "text")));
        assertThat(headers.all()).hasSize(PropagationHeaders.MAX_HEADERS);
    }
}
