/** The messages that every {@link dev.casty.annotation.Saga} accepts, and the types that its steps use. */
@NullMarked
package dev.casty.saga;

import org.jspecify.annotations.NullMarked;
