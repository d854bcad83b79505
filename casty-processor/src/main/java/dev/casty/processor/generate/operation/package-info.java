/** Generates the records of an actor's operations, and the methods that callers invoke in their place. */
@NullMarked
package dev.casty.processor.generate.operation;

import org.jspecify.annotations.NullMarked;
