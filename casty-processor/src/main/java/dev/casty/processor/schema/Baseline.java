package dev.casty.processor.schema;

/**
 * The contents of a schema file.
 *
 * @param schema its facts
 * @param isStrict whether unacknowledged losses are errors. A file in the first format may list fields that were
 *     removed before acknowledgements existed. Its next update records those as accepted, and makes it strict
 */
public record Baseline(Schema schema, boolean isStrict) {}
