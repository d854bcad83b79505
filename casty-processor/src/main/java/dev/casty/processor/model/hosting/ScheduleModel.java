package dev.casty.processor.model.hosting;

import dev.casty.processor.model.declaration.Origin;

/** The values of a {@code @Schedule} annotation. */
public record ScheduleModel(String name, String cron, String zone, boolean catchUp, Origin origin) {}
