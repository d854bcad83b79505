package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Origin;
import java.util.List;

/**
 * The annotations of an actor's superclass that the actor doesn't repeat, and that therefore don't apply to it.
 *
 * @param actor the simple name of the actor class
 * @param superclass the simple name of the superclass
 * @param annotations their simple names
 */
public record UninheritedAnnotations(String actor, String superclass, List<String> annotations, Origin origin) {}
