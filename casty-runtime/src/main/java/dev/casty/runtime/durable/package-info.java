/**
 * Connects a durable actor to the journal: recovery, appending changes and snapshots, and deferring effects until the
 * changes before them are durable. The subpackages hold change detection, the non-field parts of the state and the
 * entry format; nothing here depends on cells.
 */
@NullMarked
package dev.casty.runtime.durable;

import org.jspecify.annotations.NullMarked;
