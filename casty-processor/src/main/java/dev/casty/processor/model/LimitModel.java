package dev.casty.processor.model;

import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Parsed;
import dev.casty.processor.model.declaration.Origin;

/** The values of a {@code @Limit} annotation, with its defaults. */
public record LimitModel(String name, int concurrent, int starts, DurationText per, Origin origin) {
    public long periodMillis() {
        return per instanceof Parsed parsed ? parsed.duration().toMillis() : 0;
    }

    public boolean agreesWith(LimitModel other) {
        return concurrent == other.concurrent && starts == other.starts && periodMillis() == other.periodMillis();
    }
}
