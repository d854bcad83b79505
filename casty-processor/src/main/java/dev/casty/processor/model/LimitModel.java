package dev.casty.processor.model;

import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.declaration.Origin;

/** The values of a {@code @Limit} annotation, with its defaults. */
public record LimitModel(String name, int concurrent, int starts, DurationText per, Origin origin) {
    public long periodMillis() {
        return per.duration().toMillis();
    }

    public boolean agreesWith(LimitModel other) {
        return concurrent == other.concurrent && starts == other.starts && periodMillis() == other.periodMillis();
    }
}
