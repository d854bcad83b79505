/**
 * Connects a durable actor to the journal: recovery, appending changes and snapshots, and deferring effects until the
 * changes before them are durable. The subpackages hold change detection, the stored format and the effects
 * themselves. Nothing in this group depends on cells.
 */
@NullMarked
package dev.casty.runtime.durable;

import org.jspecify.annotations.NullMarked;
