package dev.casty.runtime.operations;

import dev.casty.inspect.EffectReport;
import dev.casty.runtime.time.Clock;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reports the totals of an {@link EffectIndex}. A reading can't wait, so it starts a refresh for the next one. */
record EffectGauges(EffectIndex index, Clock clock) {
    private static final Measure DEAD = Measure.level(
            "casty.effects.dead",
            "messages",
            "Stored dead letters of the actors that this node owns, including passivated ones.");
    private static final Measure OLDEST = Measure.level(
            "casty.effects.pending.oldest", "seconds", "The age of the oldest pending or failing effect.");

    List<Figure> read() {
        var now = clock.instant();
        boolean isComplete = index.isComplete();
        long dead = 0;
        long oldestSeconds = 0;
        for (var effects : index.from("")) {
            for (var each : effects) {
                if (each.status() == EffectReport.Status.DEAD_LETTER) {
                    dead++;
                } else {
                    oldestSeconds = Math.max(oldestSeconds, each.age(now).toSeconds());
                }
            }
        }
        var _ = CompletableFuture.allOf(index.includeNewShards(), index.includeChanges());
        return List.of(DEAD.of(known(dead, isComplete)), OLDEST.of(known(oldestSeconds, isComplete)));
    }

    /** An incomplete index can't confirm zero. Any other value is a lower bound, which keeps an alert firing. */
    private static double known(long value, boolean isComplete) {
        return value == 0 && !isComplete ? Double.NaN : value;
    }
}
