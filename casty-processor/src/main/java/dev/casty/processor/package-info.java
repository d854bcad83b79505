/**
 * The entry points of Casty's annotation processor, which reads annotated classes into a model, validates it and
 * generates code from it. Only this package depends on all three stages.
 */
@NullMarked
package dev.casty.processor;

import org.jspecify.annotations.NullMarked;
