/**
 * Reads annotated classes from {@code javax.lang.model} into the processor's model. Readers report no errors and
 * tolerate erroneous code: they mark whatever the compiler couldn't resolve as unresolved.
 */
@NullMarked
package dev.casty.processor.read;

import org.jspecify.annotations.NullMarked;
