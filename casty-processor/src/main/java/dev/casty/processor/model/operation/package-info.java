/** The operations of an actor: the methods that callers invoke by name, and the records that carry their arguments. */
@NullMarked
package dev.casty.processor.model.operation;

import org.jspecify.annotations.NullMarked;
