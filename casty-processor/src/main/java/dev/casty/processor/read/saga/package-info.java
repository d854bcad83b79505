/** Reads from a saga's source text how its steps can take effect, and what their conditions depend on. */
@NullMarked
package dev.casty.processor.read.saga;

import org.jspecify.annotations.NullMarked;
