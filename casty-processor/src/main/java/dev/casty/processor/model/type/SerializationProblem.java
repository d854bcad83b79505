package dev.casty.processor.model.type;

import java.util.List;

/**
 * Explains why a value can't be serialized, and how to fix it.
 *
 * @param path the path from the field to the type, such as {@code lines -> List<Line> -> Line.sink -> OutputStream}
 * @param culprit the field or record component that has to change
 * @param reason the problem with the type
 * @param help the lines of help text
 */
public record SerializationProblem(String path, String culprit, String reason, List<String> help) {}
