/** Determines from a saga's source text how its steps can take effect. */
@NullMarked
package dev.casty.processor.read.saga;

import org.jspecify.annotations.NullMarked;
