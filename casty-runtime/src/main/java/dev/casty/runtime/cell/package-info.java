/**
 * The runtime's representation of one actor, the {@link dev.casty.runtime.cell.Cell}, and the collaborators that
 * implement its lifecycle, supervision, children, death watch and passivation. Start with the design comment of
 * {@code Cell}.
 */
@NullMarked
package dev.casty.runtime.cell;

import org.jspecify.annotations.NullMarked;
