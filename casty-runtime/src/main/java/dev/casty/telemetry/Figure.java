package dev.casty.telemetry;

import java.util.Map;

/**
 * A metric sample, as returned by {@link dev.casty.ActorSystem#figures}.
 *
 * @param measure the descriptor of the metric
 * @param tags the dimensions of the sample, such as the actor class; empty for a system-wide value. Tags have low
 *     cardinality
 * @param value the value, in the measure's unit
 * @since 0.1.0
 */
public record Figure(Measure measure, Map<String, String> tags, double value) {
    public Figure {
        tags = Map.copyOf(tags);
    }
}
