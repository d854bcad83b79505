/**
 * The events that actors {@linkplain dev.casty.annotation.Emits emit}, and the positions from which readers follow
 * them.
 */
@NullMarked
package dev.casty.stream;

import org.jspecify.annotations.NullMarked;
